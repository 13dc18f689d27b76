// @ts-check
import { call, throwFirstError } from '../api.js';

/**
 * Which dead letters of a queue are settled, that is, retried or discarded. The consumer group `GROUP.redrive` stores this for each
 * partition of the dead-letter topic: all letters before its offset are settled, and the metadata lists later ones, as in
 * `settled:7,12-15`. A range may span records that are not dead letters of this queue. The command line uses the same form.
 *
 * @typedef {[first: number, last: number]} Range
 * @typedef {{partition: number, topicId: string, offset: number, settled: Range[]}} Position `offset` is -1 before the first commit
 */

const PREFIX = 'settled:';

/** @param {string} groupId of a queue; returns the consumer group and the transactional id of its redrives */
export function redriveId(groupId) {
    return `${groupId}.redrive`;
}

/**
 * @param {string} groupId
 * @param {{topic: string, partition: number}[]} partitions of its dead-letter topic
 * @param {boolean} requireStable whether to fail while an open transaction can still change a position
 * @returns {Promise<Position[]>}
 */
export async function readPositions(groupId, partitions, requireStable) {
    const result = await call('offsetFetch', {
        groupId: redriveId(groupId), requireStable, knowsSettled: true,
        partitions: partitions.map(({ topic, partition }) => ({ topic, partition })),
    });
    throwFirstError(result.partitions);
    return result.partitions.map((/** @type {any} */ { topic, partition, topicId, offset, metadata }) => {
        const settled = parse(metadata ?? '');
        if (!settled) {
            throw new Error(`the offset of the group ${redriveId(groupId)} in ${topic}-${partition} has the metadata "${metadata.slice(0, 80)}"; `
                + `allowed: none, or ascending offsets as in ${PREFIX}7,12-15`);
        }
        return { partition, topicId, offset, settled };
    });
}

/**
 * @param {string} metadata
 * @returns {Range[] | null} null if it has another form
 */
function parse(metadata) {
    if (metadata === '' || metadata === PREFIX) return [];
    if (!metadata.startsWith(PREFIX)) return null;
    /** @type {Range[]} */
    const ranges = [];
    for (const part of metadata.slice(PREFIX.length).split(',')) {
        const match = /^(\d{1,15})(?:-(\d{1,15}))?$/.exec(part);
        if (!match) return null;
        const [first, last] = [Number(match[1]), Number(match[2] ?? match[1])];
        if (last < first || first <= (ranges.at(-1)?.[1] ?? -1)) return null;
        ranges.push([first, last]);
    }
    return ranges;
}

/** @param {Position} position */
export function metadataOf({ settled }) {
    return PREFIX + settled.map(([first, last]) => first === last ? first : `${first}-${last}`).join();
}

/**
 * @param {Position} position
 * @param {number} offset of a dead letter of the queue
 */
export function isSettled(position, offset) {
    return offset < position.offset || position.settled.some(([first, last]) => first <= offset && offset <= last);
}

/**
 * Returns the position in which more letters are settled.
 *
 * @param {Position} position
 * @param {number[]} offsets of these letters
 * @param {number[]} waiting the offsets of all unsettled letters before `readTo`, in ascending order; they may include `offsets`
 * @param {number} readTo any record from this offset on may be a letter of the queue
 * @returns {Position}
 */
export function withSettled(position, offsets, waiting, readTo) {
    const chosen = new Set(offsets);
    const left = waiting.filter((offset) => !chosen.has(offset) && !isSettled(position, offset));
    const ranges = [...position.settled, ...offsets.map((offset) => [offset, offset])].sort((a, b) => a[0] - b[0]);
    let offset = Math.max(position.offset, left[0] ?? readTo);
    /** @type {Range[]} */
    const settled = [];
    for (const [first, last] of ranges) {
        const before = settled.at(-1);
        if (first <= offset) {
            offset = Math.max(offset, last + 1);
        } else if (before && (first === before[1] + 1 || (first <= readTo && !left.some((o) => before[1] < o && o < first)))) {
            before[1] = last;
        } else {
            settled.push([first, last]);
        }
    }
    return { ...position, offset, settled };
}
