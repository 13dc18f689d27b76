// @ts-check
import { call, callForOne, throwFirstError } from '../api.js';
import { count, short } from '../format.js';
import { lossesOf } from '../losses.js';
import { refresh, samples } from '../samples.js';
import { confirmByName } from './form-dialog.js';
import { notify } from './notices.js';

/** What the pages about topics share. */

const INTERNAL = ['__consumer_offsets', '__transaction_state', '__schemas'];

/** The note below a table that has the numbers of records. */
export const BY_OFFSETS = 'Records are counted by offsets, which include transaction markers and what compaction has removed.';

/** @param {string} name a user's topic from before the registry can have the name of its topic */
export function isInternal(name) {
    return INTERNAL.includes(name) && samples.last?.metadata.topics.find((topic) => topic.name === name)?.internal !== false;
}

/** @param {import('../samples.js').TopicSum} topic of the last sample */
export function rateText(topic) {
    return samples.last?.hasRates ? short(topic.recordsPerS) : '–';
}

/** @param {import('../samples.js').TopicSum} topic */
export function recordsText({ records, unknown, partitions }) {
    return unknown === partitions ? 'unknown' : `${unknown > 0 ? '≥ ' : ''}${count(records)}`;
}

/**
 * @param {{partitions: {replicas: number[]}[], replicationFactor: number}} topic of the answer to `metadata`
 * @returns {{missing: boolean, text: string}} `1`, or `1 of 3` if two are missing
 */
export function replicasOf({ partitions, replicationFactor }) {
    const replicas = partitions[0].replicas.length;
    const missing = replicas < replicationFactor;
    return { missing, text: missing ? `${replicas} of ${replicationFactor}` : count(replicas) };
}

/**
 * @param {string} name
 * @returns {Promise<{topicId: string, partitions: (import('../cluster.js').Replicas & {adding?: number[]})[]}>} as it is now
 */
export function describeTopic(name) {
    return callForOne('metadata', { topics: [name] }, 'topics');
}

/**
 * As `lossesOf`, but fails if the change is that of an earlier topic with this name.
 *
 * @param {string} name
 * @param {string} topicId
 * @param {object} change
 */
export async function lossesIn(name, topicId, change) {
    if ((await describeTopic(name)).topicId !== topicId) throw new Error(`topic ${name} was deleted and created again`);
    return lossesOf(change);
}

/**
 * The call that deletes the records which these partitions have now, and no later ones.
 *
 * @param {string} topic
 * @param {{partition: number}[]} partitions
 */
export async function deletionOf(topic, partitions) {
    /** @type {{partitions: {partition: number, topicId: string, offset: number}[]}} */
    const ends = await call('listOffsets', { partitions: partitions.map(({ partition }) => ({ topic, partition, timestamp: 'latest' })) });
    throwFirstError(ends.partitions);
    return { method: 'deleteRecords', params: { partitions: ends.partitions.map(({ partition, topicId, offset }) => ({ topic, partition, topicId, offset })) } };
}

/**
 * @param {string} name
 * @param {() => void} done
 */
export function emptyTopic(name, done) {
    confirmByName({
        title: 'Empty a topic',
        warning: 'This deletes the records that it has now, for good. Later records, the topic and its settings stay.',
        dangers: ({ params }) => lossesIn(name, params.partitions[0].topicId, { deleteRecords: params.partitions }),
        name,
        submit: 'Empty the topic',
        call: async () => deletionOf(name, (await describeTopic(name)).partitions),
        run: async ({ method, params }) => {
            const { partitions } = await call(method, params);
            refresh();
            done();
            throwFirstError(partitions);
            notify(`Topic ${name} is emptied.`);
        },
    });
}

/**
 * @param {string} name
 * @param {(goTo: import('./form-dialog.js').GoTo) => void} done
 */
export function deleteTopic(name, done) {
    confirmByName({
        title: 'Delete a topic',
        warning: 'This deletes its records, also those that still arrive, and what groups have committed for it. Stop its producers first.',
        dangers: ({ params }) => lossesIn(name, params.topicIds[name], { deleteTopics: [name] }),
        name,
        submit: 'Delete the topic',
        call: async () => ({ method: 'deleteTopics', params: { topics: [name], topicIds: { [name]: (await describeTopic(name)).topicId } } }),
        run: async ({ method, params }, goTo) => {
            await callForOne(method, params, 'topics');
            notify(`Topic ${name} is deleted.`);
            done(goTo);
        },
    });
}
