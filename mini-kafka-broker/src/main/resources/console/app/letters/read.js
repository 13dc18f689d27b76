// @ts-check
import { call, throwFirstError } from '../api.js';
import { sizeOf } from '../byte-strings.js';

/**
 * Reads the dead letters of one queue. Other queues may use the same topic, so the broker searches for them.
 *
 * @typedef {import('../stream.js').StreamRecord} Letter
 * @typedef {{partition: number, topicId: string, next: number}} Cursor `next` is the first offset that has not been read
 */

export const HEADER_PREFIX = '__dlq.errors.';

const MOST_LETTERS = 10_000;
const MOST_BYTES = 16 << 20;

/**
 * Makes one `fetch`, and advances the cursors.
 *
 * @param {string} groupId
 * @param {string} topic
 * @param {Cursor[]} cursors
 * @param {AbortSignal} [signal]
 * @returns {Promise<Letter[] | null>} null if no cursor has advanced
 */
export async function readLetters(groupId, topic, cursors, signal) {
    const { partitions } = await call('fetch', {
        format: 'json', isolationLevel: 'read_committed', maxWaitMs: 0, minBytes: 0,
        where: `headers["${HEADER_PREFIX}group"] == ${JSON.stringify(groupId)}`, matchCase: true, skipUntestable: false,
        partitions: cursors.map(({ partition, topicId, next }) => ({ topic, topicId, partition, offset: next })),
    }, signal);
    throwFirstError(partitions);
    /** @type {Letter[] | null} */
    let letters = null;
    for (const cursor of cursors) {
        const { partition, nextOffset, records } = partitions.find((/** @type {any} */ p) => p.partition === cursor.partition);
        if (nextOffset === undefined) continue;
        cursor.next = nextOffset;
        (letters ??= []).push(...records.map((/** @type {Letter} */ record) => ({ ...record, partition })));
    }
    return letters;
}

/**
 * Whether the console has read as many waiting letters of a queue as it ever does.
 *
 * @param {number[]} sizes of these letters
 */
export function isEnough(sizes) {
    return sizes.length >= MOST_LETTERS || sizes.reduce((sum, size) => sum + size, 0) >= MOST_BYTES;
}

/** @param {Letter} letter */
export function sizeOfLetter({ key, value, headers = [] }) {
    return headers.reduce((sum, each) => sum + each.key.length + sizeOf(each.value), sizeOf(key) + sizeOf(value));
}

/**
 * @param {Letter} letter
 * @param {string} name without the prefix that all headers of dead letters have
 */
export function header(letter, name) {
    const value = letter.headers?.findLast((each) => each.key === HEADER_PREFIX + name)?.value;
    return typeof value === 'string' ? value.slice(0, 1024) : '';
}
