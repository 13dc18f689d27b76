// @ts-check
import { BrokerError, call, callForOne, throwFirstError } from '../../api.js';
import { retrying } from '../../retrying.js';

/**
 * Creates a queue, with the same result as `mini-kafka queues create`. Each step accepts what exists, so all of them can be
 * repeated after a failure.
 *
 * @typedef {import('../../api.js').Call} Call
 * @typedef {import('../../components/settings.js').Entry} Entry
 * @typedef {{groupId: string, topic: string, partitions: number, replicationFactor: number, deadLetters: string | null,
 *   configs: Record<string, string>}} Wanted the numbers are -1 for the broker's defaults; `deadLetters` is empty for no topic,
 *   and null for the default; `configs` are the other configs of the group that the user has chosen
 * @typedef {{partitions: number, maxBytes: string}} Topic
 */

const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';
const CONSUMED_BY = 'retention.consumed.by';
const MAX_BYTES = 'max.message.bytes';
const TAKES_DEAD_LETTERS = { 'errors.deadletterqueue.group.enable': 'true' };
const KEEPS_RECORDS = { 'retention.ms': '-1', 'retention.bytes': '-1', 'cleanup.policy': 'delete' };
const SEGMENT_BYTES = 16 << 20; // disk space returns by segments
const HEADER_BYTES = 64 << 10; // a dead letter is larger than its record

/** In a cluster, it takes a moment until a new topic has its leaders, and until all brokers know it. */
const TOO_EARLY = /^(UNKNOWN_TOPIC|LEADER_NOT_AVAILABLE|NOT_LEADER|NOT_COORDINATOR|COORDINATOR_)/;

/** @param {Wanted} wanted */
export async function createQueue(wanted) {
    const described = () => patiently(async () => ({
        partitions: await partitionCount(wanted.topic), maxBytes: (await topicConfig(wanted.topic, MAX_BYTES)).value,
    }));
    for await (const { method, params } of steps(wanted, described)) {
        await patiently(async () => throwFirstError(Object.values(await call(method, params)).filter(Array.isArray).flat()));
    }
}

/**
 * The calls that `createQueue` would make now. Nothing is changed.
 *
 * @param {Wanted} wanted
 */
export async function creationCalls(wanted) {
    const { topic, partitions, replicationFactor } = wanted;
    const predicted = async () => ({
        partitions: (await callForOne('createTopics', { topics: [{ name: topic, partitions, replicationFactor }], validateOnly: true }, 'topics')).partitions,
        maxBytes: (await topicConfig('__consumer_offsets', MAX_BYTES)).default, // this topic is always there
    });
    const calls = [];
    for await (const step of steps(wanted, predicted)) calls.push(step);
    return calls;
}

/**
 * @param {Wanted} wanted
 * @param {() => Promise<Topic>} newTopic is asked after the step that creates the queue's topic
 * @returns {AsyncGenerator<Call>}
 */
async function* steps(wanted, newTopic) {
    const { groupId, topic, replicationFactor } = wanted;
    const queue = await findQueue(groupId);
    const existing = await findTopic(topic);
    const { [DEAD_LETTER_TOPIC]: usual, ...configs } = await groupConfigs(wanted);
    const deadLetters = wanted.deadLetters ?? usual;
    if (deadLetters === topic) throw new Error(`the queue reads ${topic}, so its dead letters need another topic`);
    const existingDeadLetters = deadLetters === '' ? null : await findTopic(deadLetters);
    yield { method: 'alterConfigs', params: { groups: [{ name: groupId, set: configs }], validateOnly: true } };

    if (existing === null) {
        yield createTopic(topic, wanted.partitions, replicationFactor, { [CONSUMED_BY]: groupId, 'segment.bytes': String(SEGMENT_BYTES) });
    } else { // a topic that keeps finished records may have other readers, and stays as it is
        const groups = (await topicConfig(topic, CONSUMED_BY)).value.split(',').map((id) => id.trim()).filter((id) => id !== '');
        if (groups.length > 0 && !groups.includes(groupId)) yield alter('topics', topic, { [CONSUMED_BY]: [...groups, groupId].join() });
    }
    const source = existing === null ? await newTopic() : { partitions: existing, maxBytes: (await topicConfig(topic, MAX_BYTES)).value };
    if (existingDeadLetters !== null) {
        yield alter('topics', deadLetters, TAKES_DEAD_LETTERS);
    } else if (deadLetters !== '') {
        const maxBytes = Math.min(2 ** 31 - 1, Number(source.maxBytes) + HEADER_BYTES);
        yield createTopic(deadLetters, 1, replicationFactor, { ...TAKES_DEAD_LETTERS, [MAX_BYTES]: String(maxBytes) });
    }
    yield alter('groups', groupId, { ...configs, [DEAD_LETTER_TOPIC]: deadLetters });
    if (!queue || (queue.members.length === 0 && !queue.partitions.some((p) => p.topic === topic))) {
        const partitions = Array.from({ length: source.partitions }, (_, partition) => ({ topic, partition, to: 'earliest' }));
        yield { method: 'alterOffsets', params: { groupId, share: true, partitions } }; // so it is seen before its first worker comes
    }
}

/**
 * What the user has chosen overrides what is set for the group already, and that overrides the defaults of a queue.
 *
 * @param {Wanted} wanted
 */
async function groupConfigs({ groupId, topic, configs: chosen }) {
    /** @type {Record<string, string>} */
    const configs = {
        'share.auto.offset.reset': 'earliest',
        'share.isolation.level': 'read_committed', // or workers get the copies of an interrupted redrive
        'share.delay.enable': 'true',
        [DEAD_LETTER_TOPIC]: `dlq.${topic}`,
    };
    /** @type {{configs: Entry[]}} */
    const before = await callForOne('describeConfigs', { groups: [groupId] }, 'groups');
    for (const { name, value, source } of before.configs) if (source === 'group' && name in configs) configs[name] = value;
    return { ...configs, ...chosen };
}

/**
 * @param {string} groupId
 * @returns {Promise<import('../../components/queues.js').Queue | null>} fails for the id of a consumer group
 */
async function findQueue(groupId) {
    const queue = await patiently(() => callForOne('describeQueues', { groups: [groupId] }, 'groups')).catch(nullFor('GROUP_ID_NOT_FOUND'));
    /** @type {{groups: {groupId: string}[]}} */
    const others = queue ? { groups: [] } : await patiently(() => call('listGroups'));
    if (others.groups.some((group) => group.groupId === groupId)) throw new Error(`${groupId} is a consumer group, not a queue; choose another name`);
    return queue;
}

/**
 * @param {string} name
 * @returns {Promise<number | null>} the number of its partitions, if it exists
 */
function findTopic(name) {
    return partitionCount(name).catch(nullFor('UNKNOWN_TOPIC_OR_PARTITION'));
}

/** @param {string} topic */
async function partitionCount(topic) {
    return (await callForOne('metadata', { topics: [topic] }, 'topics')).partitions.length;
}

/**
 * @param {string} topic
 * @param {string} name
 * @returns {Promise<Entry>}
 */
async function topicConfig(topic, name) {
    const { configs } = await callForOne('describeConfigs', { topics: [topic] }, 'topics');
    return configs.find((/** @type {Entry} */ config) => config.name === name);
}

/**
 * The topic deletes no record by itself, whatever the defaults of the broker are.
 *
 * @param {string} name
 * @param {number} partitions
 * @param {number} replicationFactor
 * @param {Record<string, string>} configs
 */
function createTopic(name, partitions, replicationFactor, configs) {
    return { method: 'createTopics', params: { topics: [{ name, partitions, replicationFactor, configs: { ...KEEPS_RECORDS, ...configs } }] } };
}

/**
 * @param {'topics' | 'groups'} kind
 * @param {string} name
 * @param {Record<string, string>} set
 */
function alter(kind, name, set) {
    return { method: 'alterConfigs', params: { [kind]: [{ name, set }] } };
}

/** @param {string} error the name of the one that means that the thing does not exist */
function nullFor(error) {
    return (/** @type {Error} */ e) => {
        if (e instanceof BrokerError && e.error === error) return null;
        throw e;
    };
}

/**
 * @template T
 * @param {() => Promise<T>} attempt
 * @returns {Promise<T>}
 */
function patiently(attempt) {
    return retrying(attempt, ({ error }) => TOO_EARLY.test(error));
}
