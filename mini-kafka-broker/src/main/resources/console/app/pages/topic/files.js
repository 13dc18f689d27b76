// @ts-check
import { tokensOf } from '../../json.js';
import { CELL_CHARS, CSV_TYPE, DIALECTS, csvHead, csvRow, fieldCell, textCell } from './csv.js';
import { fieldsOf, partOf, wholeField } from './view.js';

/**
 * The kinds of files that records can become.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {import('./view.js').View} View
 * @typedef {{title: string, hint: string, ending: string, type: string, head: (view: View) => string,
 *   line: (record: StreamRecord, view: View, topic: string) => string}} FileKind
 */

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
    ...Object.fromEntries(Object.entries(DIALECTS).map(([name, dialect]) => [name, csv(dialect)])),
};

/**
 * @param {StreamRecord} record
 * @param {string} topic
 * @param {string} key as JSON
 * @param {string} value as JSON
 */
function jsonLine({ partition, offset, timestamp, headers = [] }, topic, key, value) {
    const start = JSON.stringify({ topic, partition, offset, timestamp }).slice(0, -1);
    return `${start},"key":${key},"value":${value},"headers":${JSON.stringify(headers)}}\n`;
}

/** @param {ReturnType<typeof partOf>} part */
function shownJson(part) {
    if (part === null) return 'null';
    const isJson = ['schema', 'json', 'number', 'float'].includes(part.form) || (part.form === 'text' && /^\s*[[{]/.test(part.text));
    return (isJson && tokensOf(part.text)?.join('')) || JSON.stringify(part.text);
}

/**
 * @param {import('./csv.js').Dialect} dialect
 * @returns {FileKind}
 */
function csv(dialect) {
    return {
        title: dialect.title,
        hint: 'With the chosen forms and columns. Numbers stay numbers. An apostrophe stands before text that a spreadsheet would calculate'
            + (dialect.isForSpreadsheet ? ` or convert. A cell ends after ${CELL_CHARS.toLocaleString('en-US')} characters.` : '.'),
        ending: 'csv',
        type: CSV_TYPE,
        head: ({ columns }) => csvHead(
            ['partition', 'offset', 'time', 'key', ...columns.map((column) => column.title), 'value', 'headers'], dialect),
        line: (record, view) => csvRow([
            record.partition,
            record.offset,
            record.timestamp < 0 ? '' : new Date(record.timestamp).toJSON()?.replace('.000Z', 'Z') ?? textCell(String(record.timestamp), dialect),
            ...[wholeField(record, 'key', view), ...fieldsOf(record, view.columns, view), wholeField(record, 'value', view), wholeField(record, 'headers', view)]
                .map((field) => fieldCell(field, dialect)),
        ], dialect),
    };
}
