// @ts-check
import { decodedOf } from '../../decode.js';
import { reading } from '../../forms.js';
import { membersOf, tokensOf } from '../../json.js';

/**
 * How a reader wants to see records: the forms of keys and values, and the fields that get a column.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {{title: string, part: 'key' | 'value' | 'headers', path: string[]}} Column
 * @typedef {{key: string, value: string, columns: Column[]}} View an empty form means the automatic one
 */

const MOST_COLUMNS = 12;
const PARTS = /** @type {const} */ (['key', 'value', 'headers']);
const STEP = /\s*(?:\.?([^\s.,[\]"']+)|\[(\d+)\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\])/y;

/**
 * @param {string} text paths as in a filter, between commas: `value.items[0].name, key.id, headers["trace id"]`. A path that begins
 *   with another name is one of the value
 * @returns {Column[]}
 */
export function parseColumns(text) {
    /** @type {Column[]} */
    const columns = [];
    for (let at = 0; /[^\s,]/.test(text.slice(at)); at++) {
        const start = at;
        /** @type {string[]} */
        const path = [];
        for (let step; (STEP.lastIndex = at, step = STEP.exec(text)); at = STEP.lastIndex) {
            path.push(step[1] ?? step[2] ?? step[4] ?? JSON.parse(step[3]));
        }
        at += text.slice(at).search(/\S|$/);
        if (path.length === 0 || (at < text.length && text[at] !== ',')) {
            throw new Error(`Columns has "${text[at]}" at character ${at + 1}; allowed: paths such as value.items[0].name, between commas`);
        }
        const part = PARTS.find((name) => path.length > 1 && path[0] === name);
        columns.push({ title: text.slice(start, at).trim(), part: part ?? 'value', path: part ? path.slice(1) : path });
    }
    if (columns.length > MOST_COLUMNS) throw new Error(`Columns has ${columns.length} fields; allowed: at most ${MOST_COLUMNS}`);
    return columns;
}

/**
 * @param {StreamRecord} record
 * @param {'key' | 'value'} part
 * @param {View} view
 * @returns {import('../../forms.js').Reading | null}
 */
export function partOf(record, part, view) {
    const value = record[part];
    return value === null ? null : reading(value, decodedOf(record, part), view[part]);
}

/**
 * @param {StreamRecord} record
 * @param {Column[]} columns
 * @returns {(string | undefined)[]} for each column a string without its quotes, other JSON as it is, or nothing
 */
export function fieldsOf(record, columns) {
    /** @type {Record<string, string[] | null>} */
    const parsed = {};
    return columns.map(({ part, path }) => {
        if (part === 'headers') {
            const value = record.headers?.findLast((header) => header.key === path.join('.'))?.value;
            return value === undefined ? undefined : value === null ? 'null' : reading(value).text;
        }
        /** @type {string[] | null | undefined} */
        let tokens = parsed[part] ??= jsonOf(record, part);
        for (const name of path) tokens = tokens && membersOf(tokens).get(name);
        return tokens?.[0].startsWith('"') ? JSON.parse(tokens[0]) : tokens?.join('');
    });
}

/**
 * @param {StreamRecord} record
 * @returns {string[]} the paths of the fields of its value, down to the third level
 */
export function pathsOf(record) {
    /** @type {(tokens: string[] | null, path: string, depth: number) => string[]} */
    const below = (tokens, path, depth) => tokens?.[0] !== '{' || depth === 3 ? [path] : [...membersOf(tokens)].flatMap(
        ([name, member]) => below(member, path + (/^[a-z_]\w*$/i.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`), depth + 1));
    return below(jsonOf(record, 'value'), 'value', 0).filter((path) => path !== 'value');
}

/**
 * @param {StreamRecord} record
 * @param {'key' | 'value'} part
 */
function jsonOf(record, part) {
    const text = decodedOf(record, part)?.json ?? record[part];
    return typeof text === 'string' ? tokensOf(text) : null;
}
