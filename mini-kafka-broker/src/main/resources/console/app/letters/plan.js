// @ts-check
import { BrokerError, call, callForOne, throwFirstError } from '../api.js';
import { sizeOf } from '../byte-strings.js';
import { isSettled, readPositions } from './position.js';
import { HEADER_PREFIX, header, isEnough, readLetters, sizeOfLetter } from './read.js';

/**
 * Finds out what a retry or a discard of dead letters would do, by the rules of `mini-kafka queues redrive`. It changes nothing.
 *
 * @typedef {import('./read.js').Letter} Letter
 * @typedef {import('./read.js').Cursor & {topic: string, end: number, position: import('./position.js').Position,
 *   waiting: number[]}} Part a partition of the dead-letter topic, with the offsets of the unsettled letters before `next`
 * @typedef {{topic: string, topicId: string, partition: number, record: object, bytes: number}} Copy `bytes` is the size of the
 *   record in JSON, which is more than its size in a batch
 * @typedef {{letter: Letter, copy: Copy | null}} Step a letter without a `copy` is only marked as settled
 * @typedef {{groupId: string, topic: string, parts: Part[], steps: Step[], hasMore: boolean, readers: string[], unchecked: string[],
 *   batchBytes: number, readsAborted: boolean}} Plan `readers` are the other groups that get the copies; for the topics in
 *   `unchecked`, the user may not see whether there are any
 * @typedef {{partition: number, offset: number}} Place
 */

const TIME_HEADERS = ['x-delay', 'x-deliver-at'];
const NO_SUCH_TOPIC = ['UNKNOWN_TOPIC_OR_PARTITION', 'INVALID_TOPIC_EXCEPTION'];
const BATCH_BYTES = 256 * 1024;
const BATCH_HEADER_BYTES = 61;
const LARGEST_COPY_BYTES = 3 << 20; // a request over HTTP has at most 4 MiB by default
const MOST_IDLE_FETCHES = 20;

/**
 * @param {string} groupId
 * @param {Place | null} place of the one letter to discard; null for all
 * @param {AbortSignal} signal
 * @returns {Promise<Plan>}
 */
export async function planDiscard(groupId, place, signal) {
    const { configs } = await callForOne('describeConfigs', { groups: [groupId] }, 'groups', signal);
    const topic = valueOf(configs, 'errors.deadletterqueue.topic.name');
    if (topic === '') throw new Error(`the queue ${groupId} has no dead-letter topic`);
    const parts = await partsOf(groupId, topic, place, signal);
    const waiting = await readWaiting(groupId, parts, signal);
    const letters = place ? [await oneLetter(groupId, parts[0], waiting, place.offset, signal)] : waiting;
    return {
        groupId, topic, parts,
        steps: letters.map((letter) => ({ letter, copy: null })),
        hasMore: !place && parts.some((part) => part.next < part.end),
        readers: [],
        unchecked: [],
        batchBytes: BATCH_BYTES,
        readsAborted: valueOf(configs, 'share.isolation.level') !== 'read_committed',
    };
}

/**
 * @param {string} groupId
 * @param {Place | null} place of the one letter to retry; null for all
 * @param {AbortSignal} signal
 * @returns {Promise<Plan>}
 */
export async function planRetry(groupId, place, signal) {
    const plan = await planDiscard(groupId, place, signal);
    const queue = await callForOne('describeQueues', { groups: [groupId] }, 'groups', signal);
    const read = new Set(queue.partitions.map((/** @type {any} */ p) => `${p.topic}/${p.partition}`));
    const topicIds = await visibleTopics(plan.steps.map(({ letter }) => header(letter, 'topic')), signal);
    for (const step of plan.steps) step.copy = copyOf(step.letter, read, topicIds);
    if (place && !plan.steps[0].copy) {
        throw new Error('this dead letter cannot be retried: it has no copy of its record, or it is from a partition that the queue does not read');
    }
    const large = plan.steps.find(({ copy }) => copy && copy.bytes > LARGEST_COPY_BYTES)?.letter;
    if (large) {
        throw new Error(`the dead letter at offset ${large.offset} of ${plan.topic}-${large.partition} has more than 3 MiB as JSON, `
            + 'which is too large for the console; mini-kafka queues redrive can copy it');
    }
    const targets = targetsOf(plan);
    return targets.length === 0 ? plan : { ...plan, ...await inspectTargets(groupId, targets, signal) };
}

/** @param {Plan} plan returns the topics that get copies */
export function targetsOf({ steps }) {
    return [...new Set(steps.flatMap(({ copy }) => copy?.topic ?? []))].sort();
}

/**
 * @param {string} groupId
 * @param {string} topic
 * @param {Place | null} place
 * @param {AbortSignal} signal
 * @returns {Promise<Part[]>} not read yet
 */
async function partsOf(groupId, topic, place, signal) {
    /** @type {{partition: number}[]} */
    const all = place ? [place] : (await callForOne('metadata', { topics: [topic] }, 'topics', signal)).partitions;
    const partitions = all.map(({ partition }) => ({ topic, partition }));
    const positions = await readPositions(groupId, partitions, false);
    const [starts, ends] = await Promise.all(['earliest', 'latest'].map(async (timestamp) => {
        const result = await call('listOffsets', { isolationLevel: 'read_committed', partitions: partitions.map((p) => ({ ...p, timestamp })) }, signal);
        throwFirstError(result.partitions);
        return new Map(result.partitions.map((/** @type {Place} */ p) => [p.partition, p.offset]));
    }));
    return positions.map((position) => {
        const { partition, topicId, offset } = position;
        return { topic, partition, topicId, position, next: Math.max(offset, starts.get(partition)), end: ends.get(partition), waiting: [] };
    });
}

/**
 * Reads the parts up to their ends, or until it has enough letters.
 *
 * @param {string} groupId
 * @param {Part[]} parts
 * @param {AbortSignal} signal
 */
async function readWaiting(groupId, parts, signal) {
    /** @type {Letter[]} */
    const letters = [];
    /** @type {number[]} */
    const sizes = [];
    for (const part of parts) {
        while (part.next < part.end && !isEnough(sizes)) {
            for (const letter of await readNext(groupId, part, signal)) {
                if (isSettled(part.position, letter.offset)) continue;
                letters.push(letter);
                sizes.push(sizeOfLetter(letter));
                part.waiting.push(letter.offset);
            }
        }
    }
    return letters;
}

/**
 * @param {string} groupId
 * @param {Part} part has records that were not read
 * @param {AbortSignal} signal
 */
async function readNext(groupId, part, signal) {
    for (let i = 0; i < MOST_IDLE_FETCHES; i++) {
        const letters = await readLetters(groupId, part.topic, [part], signal);
        if (letters) return letters;
    }
    throw new Error(`the broker returns no records from offset ${part.next} of ${part.topic}-${part.partition}; try again`);
}

/**
 * @param {string} groupId
 * @param {Part} part
 * @param {Letter[]} waiting those that were read of it
 * @param {number} offset
 * @param {AbortSignal} signal
 */
async function oneLetter(groupId, part, waiting, offset, signal) {
    if (isSettled(part.position, offset)) throw new Error('this dead letter has been retried or discarded already');
    const letters = part.next <= offset && offset < part.end ? await readNext(groupId, { ...part, next: offset }, signal) : waiting;
    const letter = letters.find((each) => each.offset === offset);
    if (!letter) throw new Error(`${part.topic}-${part.partition} has no committed dead letter of this queue at offset ${offset}`);
    return letter;
}

/**
 * Fails for a topic that the user may not see. The description of a queue leaves those out, so their letters would be skipped for good.
 *
 * @param {string[]} names
 * @param {AbortSignal} signal
 * @returns {Promise<Map<string, string>>} the ids of those that exist
 */
async function visibleTopics(names, signal) {
    /** @type {{topics: {name: string, topicId: string, error?: import('../api.js').RpcError}[]}} */
    const { topics } = await call('metadata', { topics: [...new Set(names)].filter((name) => /^(?!\.\.?$)[\w.-]{1,249}$/.test(name)) }, signal);
    throwFirstError(topics.filter(({ error }) => !NO_SUCH_TOPIC.includes(error?.data?.error ?? '')));
    return new Map(topics.filter(({ error }) => !error).map(({ name, topicId }) => [name, topicId]));
}

/**
 * The record that a letter was made from. Whoever may write a letter must not choose another topic with it.
 *
 * @param {Letter} letter
 * @param {Set<string>} read the partitions of the queue
 * @param {Map<string, string>} topicIds
 * @returns {Copy | null} null if the letter has no copy of the record, or names a partition that the queue does not read
 */
function copyOf(letter, read, topicIds) {
    const [topic, number] = [header(letter, 'topic'), header(letter, 'partition')];
    const [topicId, partition] = [topicIds.get(topic), Number(number)];
    const { key, value } = letter;
    const headers = letter.headers.filter((each) => !each.key.startsWith(HEADER_PREFIX) && !TIME_HEADERS.includes(each.key));
    const hasCopy = key !== null || value !== null || headers.length > 0;
    if (!hasCopy || !topicId || !/^[0-9]{1,9}$/.test(number) || !read.has(`${topic}/${partition}`)) return null;
    const record = { key, value, headers };
    return { topic, topicId, partition, record, bytes: sizeOf(JSON.stringify(record)) };
}

/**
 * @param {string} groupId
 * @param {string[]} targets
 * @param {AbortSignal} signal
 * @returns {Promise<Pick<Plan, 'readers' | 'unchecked' | 'batchBytes'>>}
 */
async function inspectTargets(groupId, targets, signal) {
    const readers = new Set(await groupsReading(targets, signal).catch((e) => {
        if (e instanceof BrokerError) {
            e.message = `cannot tell whether other groups would get the records again: ${e.message}. `
                + 'To skip this check, add --force after "redrive" in the command that the curl button shows';
        }
        throw e;
    }));
    const unchecked = [];
    let batchBytes = BATCH_BYTES;
    for (const { name, configs, error } of (await call('describeConfigs', { topics: targets }, signal)).topics) {
        if (error?.data?.error === 'TOPIC_AUTHORIZATION_FAILED') {
            unchecked.push(name);
            continue;
        }
        if (error) throw new BrokerError(error);
        for (const id of valueOf(configs, 'retention.consumed.by').split(',')) readers.add(id.trim());
        batchBytes = Math.min(batchBytes, Number(valueOf(configs, 'max.message.bytes')) - BATCH_HEADER_BYTES);
    }
    return { readers: [...readers].filter((id) => id !== groupId && id !== '').sort(), unchecked, batchBytes };
}

/**
 * A group that cannot be described may be a reader. Fails while a group has no working coordinator.
 *
 * @param {string[]} topics
 * @param {AbortSignal} signal
 * @returns {Promise<string[]>}
 */
async function groupsReading(topics, signal) {
    /** @type {{groups: {groupId: string, type: string}[]}} */
    const listed = await call('listGroups', { requireAll: true }, signal);
    const described = await Promise.all(['describeGroups', 'describeQueues'].map(async (method) => {
        const groups = listed.groups.filter(({ type }) => (type === 'share') === (method === 'describeQueues')).map((g) => g.groupId);
        return groups.length === 0 ? [] : (await call(method, { groups }, signal)).groups;
    }));
    throwFirstError(described.flat().filter(({ error }) => error?.data?.retriable));
    return described.flat()
        .filter(({ error, partitions, members }) => error
            ? error.data?.error !== 'GROUP_ID_NOT_FOUND'
            : topics.some((topic) => partitions.some((/** @type {any} */ p) => p.topic === topic)
                || members.some((/** @type {any} */ m) => m.subscribedTopics.includes(topic))))
        .map((group) => group.groupId);
}

/**
 * @param {{name: string, value: string}[]} configs
 * @param {string} name
 */
function valueOf(configs, name) {
    return configs.find((config) => config.name === name)?.value ?? '';
}
