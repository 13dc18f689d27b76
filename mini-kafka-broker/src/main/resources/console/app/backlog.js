// @ts-check
import { BrokerError, call } from './api.js';

/**
 * The dead letters that wait for a redrive, counted as `mini-kafka queues list` does: the records of a queue's dead-letter topic
 * behind the position of the consumer group `GROUP.redrive`.
 *
 * @typedef {{waiting: number | null, redriven: Map<number, number>, error: Error | null}} Backlog `waiting` is null without a
 *   topic that the user may see; `redriven` has the next offset by partition; `error` says why the topic's name is unknown
 */

const KEPT_MS = 10_000;
const REFUSED_MS = 600_000; // each refusal is in the broker's audit log

/** @type {Map<string, {topic: string, error: Error | null, untilMs: number}>} by group */
const known = new Map();

/**
 * Gives each queue its `backlog`.
 *
 * @param {import('./components/queues.js').Queue[]} queues
 * @param {import('./samples.js').Group[]} groups
 * @param {import('./samples.js').LogDir[]} logs
 */
export async function addBacklogs(queues, groups, logs) {
    await loadTopics(queues.map((queue) => queue.groupId));
    for (const queue of queues) {
        const { topic, error = null } = known.get(queue.groupId) ?? {};
        const committed = groups.find((group) => group.groupId === `${queue.groupId}.redrive`)?.partitions ?? [];
        const redriven = new Map(committed.filter((p) => p.topic === topic).map((p) => [p.partition, p.committedOffset]));
        const left = logs.filter((p) => p.topic === topic && !p.error)
            .map((p) => Math.max(0, p.highWatermark - Math.max(p.logStartOffset, redriven.get(p.partition) ?? 0)));
        queue.backlog = { waiting: left.length === 0 ? null : left.reduce((sum, n) => sum + n), redriven, error };
    }
}

/** @param {string[]} ids of groups */
async function loadTopics(ids) {
    for (const [id, { untilMs }] of known) if (untilMs < Date.now()) known.delete(id);
    const groups = ids.filter((id) => !known.has(id)).slice(0, 2000); // the limit of a request; the next refresh gets the rest
    if (groups.length === 0) return;
    /** @type {{groups: {name: string, configs?: {name: string, value: string}[], error?: import('./api.js').RpcError}[]}} */
    const described = await call('describeConfigs', { groups });
    for (const { name, configs, error } of described.groups) {
        known.set(name, {
            topic: configs?.find((config) => config.name === 'errors.deadletterqueue.topic.name')?.value ?? '',
            error: error ? new BrokerError(error) : null,
            untilMs: Date.now() + (error?.data?.error === 'GROUP_AUTHORIZATION_FAILED' ? REFUSED_MS : KEPT_MS),
        });
    }
}
