// @ts-check
import { call } from './api.js';
import { firstBytes, sizeOf } from './byte-strings.js';

/**
 * Keys and values that name their schema, in a prefix or in a header. The broker decodes them.
 *
 * @typedef {import('./stream.js').StreamRecord} StreamRecord
 */

const PREFIX_BYTES = 5;
const REQUEST_BYTES = 256 * 1024;

/** @type {Record<string, string>} */
export const SCHEMA_TYPES = { AVRO: 'Avro', JSON: 'JSON Schema', PROTOBUF: 'Protobuf' };

/**
 * Gives records of `fetch` the fields that those of a stream have. Records that name no schema cause no call.
 *
 * @param {StreamRecord[]} records
 * @param {AbortSignal} signal
 */
export async function decode(records, signal) {
    const waiting = records.filter((record) => namesSchema(record, 'key') || namesSchema(record, 'value'));
    while (waiting.length > 0) {
        let size = 0;
        const last = waiting.findIndex((record) => (size += sizeOf(record.key) + sizeOf(record.value)) > REQUEST_BYTES);
        const some = waiting.splice(0, last < 0 ? waiting.length : Math.max(1, last));
        const result = await call('decodeRecords', { records: some.map(({ key, value, headers }) => ({ key, value, headers })) }, signal);
        some.forEach((record, i) => {
            record.decodedKey = result.records[i].key;
            record.decodedValue = result.records[i].value;
            record.reason = result.records[i].reason;
        });
    }
}

/**
 * @param {StreamRecord} record
 * @param {'key' | 'value'} part
 */
export function decodedOf(record, part) {
    return part === 'key' ? record.decodedKey : record.decodedValue;
}

/** @param {'key' | 'value'} part */
export function schemaHeader(part) {
    return `__${part}_schema_id`;
}

/**
 * @param {StreamRecord} record
 * @param {'key' | 'value'} part
 */
function namesSchema(record, part) {
    const prefix = firstBytes(record[part], PREFIX_BYTES);
    return (prefix.length === PREFIX_BYTES && prefix[0] === 0) || record.headers?.some(({ key }) => key === schemaHeader(part));
}
