// @ts-check
import { byteStringOf, bytesOf, firstBytes, hexOf, isBinary, sizeOf } from './byte-strings.js';
import { tokensOf, withCharacters } from './json.js';

/**
 * The forms in which people read and type keys and values. Numbers are big-endian, as Kafka's serializers write them.
 *
 * @typedef {import('./byte-strings.js').ByteString} ByteString
 * @typedef {{id: number, schemaType: string, json: string, message?: string}} Decoded what a schema makes of the bytes
 * @typedef {{
 *   title: string,
 *   read: (value: NonNullable<ByteString>, decoded?: Decoded, most?: number) => string | undefined,
 *   write?: (text: string, size: number) => ByteString | undefined,
 *   allowed?: (size: number) => string,
 * }} Form `read` and `write` return nothing for what does not fit. `most` says how many characters the caller needs, and `size` how
 *   many bytes a number gets
 * @typedef {{form: string, text: string}} Reading
 */

const UUID = /^(\w{8})-?(\w{4})-?(\w{4})-?(\w{4})-?(\w{12})$/;
const ESCAPE_CHARS = 6;
/** How many characters of a preview fit a common screen. */
const VISIBLE_CHARS = 60;
const FLOAT = /^(-?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?|NaN|-?Infinity)$/;

/** @type {Record<string, Form>} */
export const FORMS = {
    schema: { title: 'by schema', read: (_, decoded) => decoded?.json },
    json: {
        title: 'JSON',
        read: (value) => typeof value === 'string' ? tokensOf(value)?.join('') : undefined,
        write: (text) => tokensOf(text) ? text : undefined,
        allowed: () => 'JSON',
    },
    text: {
        title: 'text',
        read: (value) => typeof value === 'string' ? value : new TextDecoder().decode(bytesOf(value)),
        write: (text) => text,
    },
    number: {
        title: 'number',
        read: (value) => [1, 2, 4, 8].includes(sizeOf(value))
            ? String(BigInt.asIntN(8 * sizeOf(value), BigInt(`0x${hex(bytesOf(value), '')}`))) : undefined,
        write: (text, size) => /^\s*-?\d+\s*$/.test(text) && BigInt.asIntN(8 * size, BigInt(text)) === BigInt(text)
            ? fromHex(BigInt.asUintN(8 * size, BigInt(text)).toString(16).padStart(2 * size, '0')) : undefined,
        allowed: (size) => `a whole number from ${-(2n ** BigInt(8 * size - 1))} to ${2n ** BigInt(8 * size - 1) - 1n}`,
    },
    float: { title: 'float', read: readFloat, write: writeFloat, allowed: () => 'a number such as -1.5 or 2e10' },
    uuid: {
        title: 'UUID',
        read: (value) => sizeOf(value) === 16 ? hex(bytesOf(value), '').replace(UUID, '$1-$2-$3-$4-$5') : undefined,
        write: (text) => UUID.test(text.trim()) ? fromHex(text.replaceAll('-', '')) : undefined,
        allowed: () => 'a UUID of 32 hex digits',
    },
    hex: {
        title: 'hex',
        read: (value, _, most) => hex(most ? firstBytes(value, most) : bytesOf(value), ' '),
        write: fromHex,
        allowed: () => 'pairs of hex digits',
    },
    base64: { title: 'base64', read: (value) => byteStringOf(bytesOf(value)).base64, write: (text) => ({ base64: text.trim() }) },
};

/**
 * Reads a key or value in the chosen form. If none is chosen or it does not fit: by schema, else as text, else in hex.
 *
 * @param {NonNullable<ByteString>} value
 * @param {Decoded} [decoded]
 * @param {string} [form]
 * @param {number} [most] how many characters the caller needs
 * @returns {Reading}
 */
export function reading(value, decoded, form = '', most) {
    const text = Object.hasOwn(FORMS, form) ? FORMS[form].read(value, decoded, most) : undefined;
    if (text !== undefined) return { form, text };
    return reading(value, decoded, decoded ? 'schema' : isBinary(value) ? 'hex' : 'text', most);
}

/**
 * One line of a key or value, for a table.
 *
 * @param {ByteString} value
 * @param {number} most characters
 * @param {Decoded} [decoded]
 * @param {string} [form]
 */
export function preview(value, most, decoded, form) {
    return previewOf(value, most, decoded, form).text;
}

/**
 * The same with its language. It begins shortly before the first match, if that would be out of sight.
 *
 * @param {ByteString} value
 * @param {number} most characters
 * @param {Decoded} [decoded]
 * @param {string} [form]
 * @param {RegExp} [pattern]
 * @returns {{text: string, language: 'json' | 'text'}}
 */
export function previewOf(value, most, decoded, form, pattern) {
    if (value === null) return { text: 'null', language: 'text' };
    const read = reading(value, decoded, form, most);
    const isJson = ['schema', 'json'].includes(read.form) || (read.form === 'text' && form !== 'text' && /^\s*(\{\s*"|\[\s*[[{"\d-]|")/.test(read.text));
    const text = isJson ? withCharacters(pattern ? read.text : read.text.slice(0, ESCAPE_CHARS * (most + 1))) : read.text;
    const found = pattern ? text.search(pattern) : -1;
    return found > VISIBLE_CHARS ? { text: `…${oneLine(text.slice(found - VISIBLE_CHARS / 3), most)}`, language: 'text' }
        : { text: oneLine(text, most), language: isJson ? 'json' : 'text' };
}

/**
 * @param {string} text
 * @param {number} most characters
 */
export function oneLine(text, most) {
    return text.slice(0, most).replace(/(?:[ \t\n]|\r\n)+/g, ' ') + (text.length > most ? '…' : '');
}

/**
 * @param {Uint8Array} data
 * @param {string} separator
 */
function hex(data, separator) {
    return Array.from(data, hexOf).join(separator);
}

/** @param {string} text */
function fromHex(text) {
    const digits = text.replace(/\s/g, '');
    if (digits.length % 2 !== 0 || /[^0-9a-f]/i.test(digits)) return undefined;
    return byteStringOf(Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16)));
}

/** @param {ByteString} value */
function readFloat(value) {
    if (sizeOf(value) !== 4 && sizeOf(value) !== 8) return undefined;
    const view = new DataView(bytesOf(value).buffer);
    if (view.byteLength === 8) return String(view.getFloat64(0));
    const exact = view.getFloat32(0);
    // The fewest digits that mean this float: 0.1, not 0.10000000149011612.
    return String([6, 7, 8, 9].map((digits) => Number(exact.toPrecision(digits))).find((n) => Math.fround(n) === exact) ?? exact);
}

/**
 * @param {string} text
 * @param {number} size
 */
function writeFloat(text, size) {
    if (!FLOAT.test(text.trim())) return undefined;
    const view = new DataView(new ArrayBuffer(size === 4 ? 4 : 8));
    if (size === 4) view.setFloat32(0, Number(text));
    else view.setFloat64(0, Number(text));
    return byteStringOf(new Uint8Array(view.buffer));
}
