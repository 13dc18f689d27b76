// @ts-check
import { reading } from '../../forms.js';
import { tokensOf } from '../../json.js';
import { fieldsOf, partOf } from './view.js';

/**
 * The kinds of files that records can become.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {import('./view.js').View} View
 * @typedef {{title: string, hint: string, ending: string, type: string, head: (view: View) => string,
 *   line: (record: StreamRecord, view: View, topic: string) => string}} FileKind
 */

/** Excel takes 32,767 characters in a cell, and puts the rest into other cells. */
const CELL_CHARS = 32_000;
/** Words, JSON, and whole numbers that a spreadsheet shows digit for digit. */
const STAYS = /^([\p{L}{["]|(0|[1-9]\d{0,10})$|$)/u;
const BOOLEAN_OR_DATE = /^((true|false)\s*$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\W*\d)/i;
const JSON_LINES = { ending: 'jsonl', type: 'application/jsonl', head: () => '' };

/** @type {Record<string, FileKind>} */
export const FILES = {
    shown: {
        ...JSON_LINES,
        title: 'JSON Lines, as shown',
        hint: 'Keys and values are in the chosen forms. JSON stays JSON, with all digits.',
        line: (record, view, topic) => jsonLine(record, topic, shownJson(partOf(record, 'key', view)), shownJson(partOf(record, 'value', view))),
    },
    exact: {
        ...JSON_LINES,
        title: 'JSON Lines, the exact bytes',
        hint: 'The command mini-kafka produce --json reads this file.',
        line: (record, _, topic) => jsonLine(record, topic, JSON.stringify(record.key), JSON.stringify(record.value)),
    },
    comma: csv(',', 'CSV with commas'),
    semicolon: csv(';', 'CSV with semicolons'),
};

/**
 * @param {StreamRecord} record
 * @param {string} topic
 * @param {string} key as JSON
 * @param {string} value as JSON
 */
function jsonLine({ partition, offset, timestamp, transaction, headers = [] }, topic, key, value) {
    const start = JSON.stringify({ topic, partition, offset, timestamp, transaction }).slice(0, -1);
    return `${start},"key":${key},"value":${value},"headers":${JSON.stringify(headers)}}\n`;
}

/** @param {ReturnType<typeof partOf>} part */
function shownJson(part) {
    if (part === null) return 'null';
    const isJson = ['schema', 'json', 'number', 'float'].includes(part.form) || (part.form === 'text' && /^\s*[[{]/.test(part.text));
    return (isJson && tokensOf(part.text)?.join('')) || JSON.stringify(part.text);
}

/**
 * As RFC 4180 has it. The byte-order mark tells Excel that the file is UTF-8.
 *
 * @param {string} separator
 * @param {string} title
 * @returns {FileKind}
 */
function csv(separator, title) {
    const row = (/** @type {(string | number)[]} */ cells) => `${cells.join(separator)}\r\n`;
    return {
        title,
        hint: 'With the chosen forms and columns. An apostrophe stands before what a spreadsheet would calculate, round or take for a '
            + `date. A cell ends after ${CELL_CHARS.toLocaleString('en-US')} characters.`,
        ending: 'csv',
        type: 'text/csv;charset=utf-8',
        head: ({ columns }) => `\ufeff${row(
            ['partition', 'offset', 'time', 'key', ...columns.map((column) => column.title), 'value', 'headers', 'transaction'].map(cell))}`,
        line: (record, view) => row([
            record.partition,
            cell(String(record.offset)),
            record.timestamp < 0 ? '' : new Date(record.timestamp).toJSON() ?? cell(String(record.timestamp)),
            ...[partOf(record, 'key', view)?.text, ...fieldsOf(record, view.columns), partOf(record, 'value', view)?.text].map(cell),
            cell(record.headers?.map(({ key, value }) => `${key}: ${value === null ? null : reading(value).text}`).join('\n') || undefined),
            record.transaction ?? '',
        ]),
    };
}

/** @param {string | undefined} text nothing gives an empty cell, and an empty text gives `""` */
function cell(text) {
    if (text === undefined) return '';
    const mark = STAYS.test(text) && !BOOLEAN_OR_DATE.test(text) ? '' : "'";
    return `"${mark}${(text.length > CELL_CHARS ? `${text.slice(0, CELL_CHARS)}…` : text).replaceAll('"', '""')}"`;
}
