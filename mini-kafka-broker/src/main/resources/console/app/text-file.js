// @ts-check
import { bytes } from './format.js';

/** Files that users choose, read as people save them. */

/** @type {[start: number[], what: string][]} UTF-32 is tested before UTF-16, because their little-endian marks begin alike. */
const REFUSED = [
    [[0xff, 0xfe, 0, 0], 'is UTF-32; save it as UTF-8'],
    [[0, 0, 0xfe, 0xff], 'is UTF-32; save it as UTF-8'],
    [[0x1f, 0x8b, 8], 'is compressed with gzip; unpack it'],
    [[0x50, 0x4b, 3, 4], 'is a ZIP archive or an office document; unpack it, or save it as text'],
];

/**
 * Reads UTF-8, or UTF-16 with a byte-order mark. An error names the file and the cause.
 *
 * @param {File} file
 * @param {number} maxBytes of the text as UTF-8
 * @returns {Promise<string>} as {@link cleanText} returns it
 */
export async function readTextFile(file, maxBytes) {
    const tooLong = () => new Error(`${file.name} has ${bytes(file.size)}, which is too long; allowed: ${bytes(maxBytes)} of text`);
    if (file.size > 4 * maxBytes + 2) throw tooLong(); // UTF-16 needs four bytes for CRLF
    const text = cleanText(decode(file.name, new Uint8Array(await file.arrayBuffer())));
    if (new Blob([text]).size > maxBytes) throw tooLong();
    if (text.trim() === '') throw new Error(`${file.name} is empty`);
    return text;
}

/**
 * Ends each line with a line feed, and removes a byte-order mark from the start of each line, because files get joined.
 *
 * @param {string} text
 */
export function cleanText(text) {
    return text.replace(/\r\n?/g, '\n').replace(/^\uFEFF+/gm, '');
}

/**
 * @param {string} name
 * @param {Uint8Array} data
 */
function decode(name, data) {
    const startsWith = (/** @type {number[]} */ start) => start.every((byte, i) => data[i] === byte);
    const refused = REFUSED.find(([start]) => startsWith(start));
    if (refused) throw new Error(`${name} ${refused[1]}`);
    const encoding = startsWith([0xff, 0xfe]) ? 'utf-16le' : startsWith([0xfe, 0xff]) ? 'utf-16be' : 'utf-8';
    const text = new TextDecoder(encoding).decode(data);
    if (text.includes('\0')) {
        throw new Error(`${name} has zero bytes, so it is not text, or it is UTF-16 or UTF-32 without a byte-order mark; save it as UTF-8`);
    }
    try {
        return new TextDecoder(encoding, { fatal: true }).decode(data);
    } catch (cause) {
        const line = cleanText(text).split('\n').findIndex((each) => each.includes('\uFFFD')) + 1;
        const what = encoding === 'utf-8' ? `is not UTF-8 in line ${line}, but perhaps Windows-1252` : `is not valid UTF-16 in line ${line}`;
        throw new Error(`${name} ${what}; save it as UTF-8`, { cause });
    }
}
