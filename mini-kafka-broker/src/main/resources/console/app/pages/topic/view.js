// @ts-check
import { decodedOf } from '../../decode.js';
import { reading } from '../../forms.js';
import { membersOf, tokensOf } from '../../json.js';

/**
 * How a reader wants to see records: the forms of keys and values, and the fields that get a column.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {{title: string, part: string, path: string[]}} Column `part` is one of PARTS; an empty path means all of it
 * @typedef {{key: string, value: string, columns: Column[]}} View an empty form means the automatic one
 * @typedef {{text: string, isJson: boolean}} Field a string without its quotes, or other JSON as it is
 */

const MOST_COLUMNS = 12;
const SAMPLED_RECORDS = 20;
const MOST_SUGGESTIONS = 100;
const MOST_NUMBER_CHARS = 40;
/** An exponent needs a fraction, since 12e45 is more likely an id in hex. */
const NUMBER = /^-?(0|[1-9]\d*)(\.\d+([eE][+-]?\d+)?)?$/;
const WITH_FIELDS = ['key', 'value', 'headers'];
/** As in `consume --columns`. */
export const PARTS = [...WITH_FIELDS, 'partition', 'offset', 'time', 'timestamp'];
const STEP = /\s*(?:\.?([^\s.,[\]"']+)|\[(\d+)\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\])/y;

/**
 * @param {string} text paths as in a filter, between commas: `value.items[0].name, key.id, headers["trace id"]`, or PARTS. A path that
 *   begins with another name is one of the value
 * @param {string} [label] of the form field, for messages
 * @param {number} [most]
 * @returns {Column[]}
 */
export function parseColumns(text, label = 'Columns', most = MOST_COLUMNS) {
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
            const allowed = most === 1 ? 'one field, such as value.items[0].name' : 'paths such as value.items[0].name, between commas';
            throw new Error(`${label} has "${text[at]}" at character ${at + 1}; allowed: ${allowed}`);
        }
        const title = text.slice(start, at).trim();
        const part = path.length > 1 ? WITH_FIELDS.find((name) => path[0] === name) : PARTS.find((name) => title === name);
        columns.push({ title, part: part ?? 'value', path: part ? path.slice(1) : path });
    }
    if (columns.length > most) throw new Error(`${label} has ${columns.length} fields; allowed: at most ${most}`);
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
 * A whole part of a record, as `consume` prints it. A key or value that is a number counts as one, unless the reader has chosen text.
 *
 * @param {StreamRecord} record
 * @param {string} part one of PARTS
 * @param {View} view
 * @returns {Field | undefined}
 */
export function wholeField(record, part, view) {
    if (part === 'partition' || part === 'offset' || part === 'timestamp') return { text: String(record[part]), isJson: true };
    if (part !== 'key' && part !== 'value') return { text: part === 'time' ? timeText(record) : headersText(record), isJson: false };
    const read = partOf(record, part, view);
    if (read === null) return undefined;
    const isNumber = read.form === 'text' && view[part] === '' && read.text.length <= MOST_NUMBER_CHARS && NUMBER.test(read.text);
    return { text: read.text, isJson: isNumber || ['schema', 'json', 'number', 'float'].includes(read.form) };
}

/** @param {StreamRecord} record */
function timeText({ timestamp }) {
    return timestamp < 0 ? '-' : new Date(timestamp).toJSON()?.replace('.000Z', 'Z') ?? String(timestamp);
}

/** @param {StreamRecord} record */
function headersText({ headers = [] }) {
    return headers.map(({ key, value }) => `${key}=${value === null ? null : reading(value).text}`).join();
}

/**
 * @param {StreamRecord} record
 * @param {Column[]} columns
 * @param {View} view
 * @returns {(Field | undefined)[]} for each column
 */
export function fieldsOf(record, columns, view) {
    /** @type {Record<string, string[] | null>} */
    const parsed = {};
    return columns.map(({ part, path }) => {
        if (path.length === 0) return wholeField(record, part, view);
        if (part === 'headers') {
            const value = record.headers?.findLast((header) => header.key === path.join('.'))?.value;
            return value === undefined ? undefined : { text: value === null ? 'null' : reading(value).text, isJson: value === null };
        }
        /** @type {string[] | null | undefined} */
        let tokens = parsed[part] ??= jsonOf(record, part === 'key' ? 'key' : 'value');
        for (const name of path) tokens = tokens && membersOf(tokens).get(name);
        if (!tokens) return undefined;
        return tokens[0].startsWith('"') ? { text: JSON.parse(tokens[0]), isJson: false } : { text: tokens.join(''), isJson: true };
    });
}

/**
 * @param {StreamRecord[]} records
 * @returns {string[]} the paths of fields that the first of them have
 */
export function suggestedPaths(records) {
    return [...new Set(records.slice(0, SAMPLED_RECORDS).flatMap(pathsOf))].slice(0, MOST_SUGGESTIONS);
}

/**
 * @param {StreamRecord} record
 * @returns {string[]} the paths of the fields of its value, down to the third level
 */
function pathsOf(record) {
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
