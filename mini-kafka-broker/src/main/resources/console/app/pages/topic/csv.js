// @ts-check
/**
 * CSV as RFC 4180 has it, for spreadsheets: numbers are numbers, and text is never evaluated or converted.
 *
 * @typedef {import('./view.js').Field} Field
 * @typedef {{title: string, separator: string, decimal: string}} Dialect
 */

/** Excel takes 32,767 characters in a cell, and puts the rest into other cells. */
export const CELL_CHARS = 32_000;
export const CSV_TYPE = 'text/csv;charset=utf-8';

/** @type {Record<string, Dialect>} */
export const DIALECTS = {
    comma: { title: 'CSV with commas', separator: ',', decimal: '.' },
    semicolon: { title: 'CSV with semicolons and decimal commas', separator: ';', decimal: ',' },
    semicolonPoint: { title: 'CSV with semicolons and decimal points', separator: ';', decimal: '.' },
};

/** A whole number of more than 15 digits is most likely an id, and a spreadsheet would replace its last digits with zeros. */
const NUMBER_OR_BOOLEAN = /^(-?(?!\d{16,}$)(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?|true|false)$/;
/** Words, JSON, and whole numbers that a spreadsheet shows digit for digit. */
const STAYS = /^([\p{L}{["]|(0|-?[1-9]\d{0,10})$|$)/u;
const BOOLEAN_OR_DATE = /^((true|false)\s*$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\W*\d)/i;

/**
 * The byte-order mark tells Excel that the file is UTF-8.
 *
 * @param {string[]} titles
 * @param {Dialect} dialect
 */
export function csvHead(titles, dialect) {
    return `\ufeff${csvRow(titles.map(textCell), dialect)}`;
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
export function fieldCell(field, { decimal }) {
    if (!field?.isJson) return textCell(field?.text);
    if (field.text === 'null') return '';
    const isBare = field.text.length <= CELL_CHARS && NUMBER_OR_BOOLEAN.test(field.text);
    return isBare ? field.text.replace('.', decimal) : textCell(field.text);
}

/** @param {string | undefined} text nothing gives an empty cell, and an empty text gives `""` */
export function textCell(text) {
    if (text === undefined) return '';
    const mark = STAYS.test(text) && !BOOLEAN_OR_DATE.test(text) ? '' : "'";
    return `"${mark}${(text.length > CELL_CHARS ? `${text.slice(0, CELL_CHARS)}…` : text).replaceAll('"', '""')}"`;
}
