// @ts-check
import { call } from '../../api.js';
import { avroExample } from './example-avro.js';
import { jsonSchemaExample } from './example-json.js';
import { protobufExample } from './example-protobuf.js';

/** @type {Record<string, (schema: string, referenced: string[]) => unknown>} */
const EXAMPLES = { AVRO: avroExample, JSON: jsonSchemaExample, PROTOBUF: protobufExample };

/**
 * A value to start from. It has the shape of the subject's latest schema, but may break a rule such as a pattern.
 *
 * @param {string} subject
 * @param {AbortSignal} signal
 * @returns {Promise<string>} JSON; empty if none can be made
 */
export async function loadExample(subject, signal) {
    try {
        const { schemaType, schema, referenced = [] } = await call('getSchema', { subject, withReferences: true }, signal);
        return JSON.stringify(EXAMPLES[schemaType](schema, referenced.map((/** @type {{schema: string}} */ each) => each.schema)), null, 2) ?? '';
    } catch {
        return ''; // the user can still type a value, and encoding it reports what is wrong
    }
}
