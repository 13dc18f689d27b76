// @ts-check
import { may } from './permissions.js';

/** Where the logs of partitions begin and end, also for users who may only see their own topics. */

/**
 * The result of `describeLogDirs`. Who may not call it gets the offsets of the topics that he may see, and -1 for all sizes.
 *
 * @param {(method: string, params: object) => Promise<any>} call
 * @param {{topics?: string[]}} params
 */
export async function describeLogs(call, params) {
    if (await may('DESCRIBE', 'cluster')) return call('describeLogDirs', params);
    const { topics } = await call('metadata', params);
    /** @type {{topic: string, partition: number, error?: object}[]} */
    const all = topics.flatMap((/** @type {any} */ t) => t.error
        ? { topic: t.name, partition: -1, error: t.error }
        : t.partitions.map((/** @type {any} */ p) => ({ topic: t.name, partition: p.partition })));
    const known = all.filter((p) => !p.error);
    const [first, end] = await Promise.all(['earliest', 'latest'].map(async (timestamp) => known.length === 0
        ? []
        : (await call('listOffsets', { partitions: known.map((p) => ({ ...p, timestamp })) })).partitions));
    return {
        dir: '',
        totalBytes: -1,
        usableBytes: -1,
        partitions: [...all.filter((p) => p.error), ...known.map((p, i) => ({
            ...p,
            error: first[i].error ?? end[i].error,
            logStartOffset: first[i].offset,
            logEndOffset: end[i].offset,
            highWatermark: end[i].offset,
            sizeBytes: -1,
        }))],
    };
}
