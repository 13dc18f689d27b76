// @ts-check
import { bytesOf, isBinary, sizeOf } from '../../byte-strings.js';
import { byteView } from '../../components/byte-view.js';
import { code } from '../../components/code.js';
import { escaped, h } from '../../dom.js';
import { time } from '../../format.js';
import { oneLine, preview } from '../../forms.js';

/**
 * The headers of a record. Spring for Apache Kafka writes the numbers in its headers as big-endian bytes.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {StreamRecord['headers'][number]} Header
 */

/** What Spring adds to a record for a dead-letter topic or a retry topic. */
export const FAILURE_HEADER = /^(kafka_(dlt|original|exception)|retry_topic)-/;
const SPRING_NUMBER = /^(kafka_(dlt-)?original-(offset|partition|timestamp)|kafka_deliveryAttempt|retry_topic-(attempts|(backoff|original)-timestamp))$/;
const INLINE_CHARS = 200;

/** @param {Header} header */
function springNumber({ key, value }) {
    const size = sizeOf(value);
    // Spring never writes digits, but other producers of these headers do.
    if (!SPRING_NUMBER.test(key) || size === 0 || size > 8 || (typeof value === 'string' && /^-?\d+$/.test(value))) return undefined;
    return BigInt.asIntN(8 * size, bytesOf(value).reduce((number, byte) => number << 8n | BigInt(byte), 0n));
}

/**
 * @param {Header} header
 * @param {number} most characters
 */
export function headerText(header, most) {
    const number = springNumber(header);
    if (number === undefined) return preview(header.value, most);
    return header.key.endsWith('timestamp') ? oneLine(`${time(Number(number))} (${number})`, most) : String(number);
}

/**
 * @param {StreamRecord} record
 * @returns {{topic: string, partition: string, offset: string} | undefined} where it came from, if it is a dead letter of Spring's
 */
export function sourceOf({ headers = [] }) {
    const [topic, partition, offset] = ['topic', 'partition', 'offset'].map((name) => {
        const header = headers.find(({ key }) => key === `kafka_dlt-original-${name}` || key === `kafka_original-${name}`);
        return header ? headerText(header, 250) : '';
    });
    return /^[\w.-]+$/.test(topic) && /^\d+$/.test(partition) && /^\d+$/.test(offset) ? { topic, partition, offset } : undefined;
}

/**
 * A line for each header. One that is binary or long opens to all of its forms.
 *
 * @param {Header[]} headers
 * @param {RegExp} [pattern] what to mark
 */
export function headersView(headers, pattern) {
    return h('section', { class: 'bytes', 'aria-label': 'Headers' }, h('h3', {}, 'Headers'), h('dl', { class: 'mono' }, headers.map((header) => {
        const name = header.key || '(empty name)';
        const text = headerText(header, INLINE_CHARS);
        const line = code(text, 'text', pattern);
        const isWhole = header.value === null || (!isBinary(header.value) && text === header.value);
        return [
            h('dt', {}, code(escaped(name), 'text', pattern)),
            h('dd', { class: header.value === null ? 'none' : null }, isWhole ? line
                : h('details', {}, h('summary', {}, line), byteView(name, header.value, undefined, undefined, pattern))),
        ];
    })));
}
