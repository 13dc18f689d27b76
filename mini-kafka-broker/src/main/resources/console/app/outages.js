// @ts-check
import { count, counted } from './format.js';

/**
 * What is down in a cluster, in words. Each user gets it for the topics that they may describe.
 *
 * @typedef {{partition: number, leader: number, replicas: number[], isr: number[], offlineReplicas?: number[], adding?: number[]}} Partition
 *   of the result of `metadata`
 * @typedef {{kind: 'bad' | 'warn', text: string}} Outage it is `bad` if data cannot be read
 */

const MOST_NAMED = 6;

/** @param {Partition | undefined} partition whether it can be neither read nor written */
export function isOffline(partition) {
    return partition !== undefined && (partition.leader < 0 || (partition.offlineReplicas ?? []).includes(partition.leader));
}

/** @param {(string | number)[]} names */
export function named(names) {
    return names.slice(0, MOST_NAMED).join(', ') + (names.length > MOST_NAMED ? ` and ${count(names.length - MOST_NAMED)} more` : '');
}

/**
 * @param {string} topic
 * @param {number[]} partitions
 */
export function unreadableText(topic, partitions) {
    return `${named(partitions.map((partition) => `${topic}-${partition}`))} cannot be read now`;
}

/**
 * @param {Pick<import('./samples.js').Sample, 'metadata' | 'cluster' | 'groupsProblem'>} sample
 * @returns {Outage[]} the worst first
 */
export function outagesOf({ metadata, cluster, groupsProblem }) {
    const partitions = [...metadata.topics].sort((a, b) => Number(a.internal) - Number(b.internal))
        .flatMap((topic) => topic.partitions.map((p) => ({ ...p, name: `${topic.name}-${p.partition}` })));
    const offline = partitions.filter(isOffline).map((p) => p.name);
    const lacking = partitions.filter((p) => !isOffline(p) && p.replicas.some((id) => !p.isr.includes(id) && !p.adding?.includes(id)));
    const running = new Set(metadata.brokers.map((broker) => broker.id));
    const down = cluster ? cluster.brokers.filter((broker) => ['fenced', 'unreachable'].includes(broker.state)).map((broker) => broker.id)
        : [...new Set(partitions.flatMap((p) => p.replicas))].filter((id) => !running.has(id));
    /** @type {[boolean, Outage['kind'], string][]} */
    const checks = [
        [offline.length > 0, 'bad', `${counted(offline.length, 'partition')} cannot be read or written: ${named(offline)}.`],
        [groupsProblem !== '', 'bad', `Some groups and queues are missing: ${groupsProblem.replace(/\.?$/, '.')}`],
        [metadata.controllerId < 0, 'bad', 'The cluster has no controller.'],
        [down.length > 0, 'warn', down.length === 1 ? `Broker ${down[0]} is not running.` : `Brokers ${named(down)} are not running.`],
        [lacking.length > 0, 'warn', `Replicas of ${counted(lacking.length, 'partition')} are not in sync. `
            + 'Writes with acks=all fail where fewer than min.insync.replicas are in sync.'],
    ];
    return checks.filter(([applies]) => applies).map(([, kind, text]) => ({ kind, text }));
}
