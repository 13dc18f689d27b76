// @ts-check
import { call } from '../api.js';
import { fill, h } from '../dom.js';
import { bytes } from '../format.js';
import { link } from '../router.js';
import { groupName } from './groups.js';

/**
 * The links from a topic to its mirror, subjects, queues, streams groups and tiering. Nothing here calls a method that a user could be
 * refused.
 *
 * @typedef {{label: string, name: string, href: string}} Mark
 * @typedef {{topics: {name: string, mirror?: string, tiered?: boolean}[], hasSchemas?: boolean}} Metadata the result of `metadata`
 */

/** `TOPIC-key`, `TOPIC-value`, or `TOPIC-RECORD` with a record name such as `com.acme.Order`. */
const SUBJECT_OF_TOPIC = /^(.+)-(?:key|value|(?:\w+\.)*[A-Z]\w*)$/;

/**
 * The subjects that the user may see. A broker without schemas is not asked, because it would load its registry to answer.
 *
 * @param {Metadata} metadata
 * @param {AbortSignal} signal
 * @returns {Promise<string[]>}
 */
export async function loadSubjects({ hasSchemas }, signal) {
    if (!hasSchemas) return [];
    /** @type {{versions: {subject: string}[]}} */
    const { versions } = await call('listSchemas', { latestOnly: true }, signal);
    return versions.map((version) => version.subject);
}

/**
 * @param {Metadata['topics']} topics
 * @param {string[]} subjects
 * @param {import('../samples.js').Sample | null} sample
 * @param {Map<string, number>} [inBucket] bytes by topic
 * @returns {Map<string, Mark[]>} by topic
 */
export function marksByTopic(topics, subjects, sample, inBucket) {
    const marks = new Map(topics.map((topic) => [topic.name, /** @type {Mark[]} */ ([])]));
    const add = (/** @type {string} */ topic, /** @type {string} */ label, /** @type {string} */ page, /** @type {string} */ id) =>
        marks.get(topic)?.push({ label, name: groupName(id), href: link([page, id]) });
    for (const { name, mirror } of topics) if (mirror) add(name, 'mirrored by', 'mirrors', mirror);
    for (const { name } of topics.filter((topic) => topic.tiered)) {
        const size = inBucket?.get(name);
        marks.get(name)?.push({ label: 'tiered', name: size ? `${bytes(size)} in the bucket` : '', href: link(['topics', name, 'settings']) });
    }
    for (const { groupId, streams } of sample?.groups ?? []) {
        for (const part of streams?.subtopologies ?? []) {
            for (const topic of part.changelogTopics) add(topic, 'changelog of', 'groups', groupId);
            for (const topic of part.repartitionSourceTopics) add(topic, 'repartition of', 'groups', groupId);
        }
    }
    for (const subject of subjects) add(SUBJECT_OF_TOPIC.exec(subject)?.[1] ?? '', 'schema', 'schemas', subject);
    for (const { groupId, partitions, members, backlog } of sample?.queues ?? []) {
        const own = new Set([...partitions.map((p) => p.topic), ...members.flatMap((member) => member.subscribedTopics)]);
        for (const topic of own) add(topic, 'queue', 'queues', groupId);
        add(backlog?.topic ?? '', 'dead letters of', 'queues', groupId);
    }
    return marks;
}

/**
 * Changes the element only if the marks have changed, so that the focus stays.
 *
 * @param {HTMLElement} element
 * @param {Mark[]} marks
 * @param {number} [most]
 */
export function showMarks(element, marks, most = marks.length) {
    const key = marks.map(({ label, name, href }) => label + name + href).join();
    if (element.dataset.marks === key) return;
    element.dataset.marks = key;
    fill(element, marks.length > 0 && h('span', { class: 'marks' },
        marks.slice(0, most).map(({ label, name, href }) => h('a', { class: 'badge', href }, `${label} `, h('strong', {}, name))),
        marks.length > most && h('small', {}, `and ${marks.length - most} more`)));
}
