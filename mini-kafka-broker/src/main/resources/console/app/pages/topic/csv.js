// @ts-check
/**
 * CSV as RFC 4180 has it. The cells follow the rule of the command line's CsvOutput.
 *
 * @typedef {import('./view.js').Field} Field
 * @typedef {{title: string, separator: string, decimal: string, isForSpreadsheet: boolean}} Dialect
 */

/** Excel takes 32,767 characters in a cell, and puts the rest into other cells. */
export const CELL_CHARS = 32_000;
export const CSV_TYPE = 'text/csv;charset=utf-8';

/** @type {Record<string, Dialect>} */
export const DIALECTS = {
    comma: { title: 'Spreadsheet CSV with commas', separator: ',', decimal: '.', isForSpreadsheet: true },
    semicolon: { title: 'Spreadsheet CSV with semicolons and decimal commas', separator: ';', decimal: ',', isForSpreadsheet: true },
    semicolonPoint: { title: 'Spreadsheet CSV with semicolons and decimal points', separator: ';', decimal: '.', isForSpreadsheet: true },
    plain: { title: 'Plain CSV, for databases and scripts', separator: ',', decimal: '.', isForSpreadsheet: false },
};

const NUMBER_OR_BOOLEAN = /^(-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?|true|false)$/;
const FORMULA = /^'*(?!-\d+(\.\d+)?$)([\t\r\n]|[\p{Z}\p{C}]*[-=+@\uff0d\uff1d\uff0b\uff20])/u;
/** Most likely an id, whose last digits a spreadsheet would replace with zeros. */
const LONG_INTEGER = /^-?\d{16,}$/;
/** Words, JSON, times in UTC, and whole numbers that a spreadsheet shows digit for digit. */
const STAYS = /^([\p{L}{["]|(0|-?[1-9]\d{0,10}|\d{4}-\d\d-\d\dT[\d:.]+Z)?$)/u;
const BOOLEAN_OR_DATE = /^((true|false)\s*$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\W*\d)/i;

/**
 * The byte-order mark tells Excel that the file is UTF-8.
 *
 * @param {string[]} titles
 * @param {Dialect} dialect
 */
export function csvHead(titles, dialect) {
    return (dialect.isForSpreadsheet ? '\ufeff' : '') + csvRow(titles.map((title) => textCell(title, dialect)), dialect);
}

/**
 * @param {(string | number)[]} cells
 * @param {Dialect} dialect
 */
export function csvRow(cells, { separator }) {
    return `${cells.join(separator)}\r\n`;
}

/**
 * @param {Field | undefined} field
 * @param {Dialect} dialect
 */
export function fieldCell(field, dialect) {
    if (!field?.isJson) return textCell(field?.text, dialect);
    const { text } = field;
    if (text === 'null') return '';
    const isTooLong = dialect.isForSpreadsheet && (text.length > CELL_CHARS || LONG_INTEGER.test(text));
    return !isTooLong && NUMBER_OR_BOOLEAN.test(text) ? text.replace('.', dialect.decimal) : textCell(text, dialect);
}

/**
 * @param {string | undefined} text nothing gives an empty cell, and an empty text gives `""`
 * @param {Dialect} dialect
 */
export function textCell(text, { isForSpreadsheet }) {
    if (text === undefined) return '';
    const isMarked = isForSpreadsheet ? !STAYS.test(text) || BOOLEAN_OR_DATE.test(text) : FORMULA.test(text);
    const kept = isForSpreadsheet && text.length > CELL_CHARS ? `${text.slice(0, CELL_CHARS)}…` : text;
    return `"${isMarked ? "'" : ''}${kept.replaceAll('"', '""')}"`;
}
