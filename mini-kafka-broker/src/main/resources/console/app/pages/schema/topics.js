// @ts-check
import { BrokerError, call } from '../../api.js';
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { h } from '../../dom.js';
import { link } from '../../router.js';

/**
 * Which subjects belong to which topics.
 *
 * @typedef {import('./version.js').Reference} Reference
 * @typedef {{topic: string, part: string}} Use `part` says which parts of the records have the schema
 * @typedef {Use & {subject: string, why: string}} Row
 */

const KEY_OR_VALUE = /^(.+)-(key|value)$/;
const TOPIC_AUTHORIZATION_FAILED = 29;

/**
 * @param {AbortSignal} signal
 * @returns {Promise<Set<string>>} the topics that the user may describe
 */
export async function topicNames(signal) {
    const { topics } = await call('metadata', {}, signal);
    return new Set(topics.map((/** @type {{name: string}} */ topic) => topic.name));
}

/**
 * @param {string} topic
 * @returns {import('../../api.js').Call} lists the latest version of each subject whose name begins like those of the topic
 */
export function listCandidates(topic) {
    return { method: 'listSchemas', params: { subjectPrefix: `${topic}-`, latestOnly: true } };
}

/**
 * Runs {@link listCandidates}, unless the registry is unused: in a cluster, the first request creates its topic.
 *
 * @param {string} topic
 * @param {AbortSignal} signal
 * @returns {Promise<import('./version.js').Version[]>}
 */
export async function candidatesOf(topic, signal) {
    const { hasSchemas } = await call('metadata', { topics: [] }, signal);
    const { method, params } = listCandidates(topic);
    return hasSchemas ? (await call(method, params, signal)).versions : [];
}

/**
 * The topics to which the name of a subject refers, whether they exist or not. Only the registry knows this for `TOPIC-RECORD`.
 *
 * @param {Reference} version
 * @param {AbortSignal} signal
 * @returns {Promise<Use[]>}
 */
export async function usesOf({ subject, version }, signal) {
    const named = KEY_OR_VALUE.exec(subject);
    if (named) return [{ topic: named[1], part: `${named[2]}s` }];
    if (!subject.includes('-')) return [];
    try {
        const { topics = {} } = await call('getSchema', { subject, version, deleted: true, withReferences: true }, signal);
        return (topics[subject] ?? []).map((/** @type {string} */ topic) => ({ topic, part: 'one type of record' }));
    } catch (e) {
        if (e instanceof BrokerError && e.code === TOPIC_AUTHORIZATION_FAILED) return []; // the user may not read one of its references
        throw e;
    }
}

/**
 * The topics of a version's subject, of the subjects that have the same schema, and of those that refer to it.
 *
 * @param {import('./version.js').Version} shown
 * @param {AbortSignal} signal
 */
export function topicsPanel(shown, signal) {
    const { subject, version, id } = shown;
    /** @type {import('../../components/table.js').Column<Row>[]} */
    const columns = [
        { title: 'Topic', create: (r) => h('a', { href: link(['topics', r.topic]) }, r.topic) },
        { title: 'For', text: (r) => r.part },
        { title: 'Through', wide: true, text: (r) => r.subject === subject ? 'this subject' : `${r.subject}, which ${r.why}` },
    ];
    const rows = table({
        caption: 'Topics', columns, key: (r) => `${r.topic} ${r.subject}`, cards: true,
        empty: 'No topic has this schema. The subjects of a topic are TOPIC-value and TOPIC-key.',
    });
    const calls = [{ id }, { subject, version }].map((params) => ({ method: 'listSchemas', params }));
    const box = panel('Topics', { id: 'schema-topics', calls: () => calls }, rows.root);

    async function read() {
        const [existing, same, referrers] = await Promise.all([topicNames(signal), ...calls.map(({ method, params }) => call(method, params, signal))]);
        /** @type {Map<string, Row>} */
        const found = new Map();
        for (const [versions, why] of [[[shown, ...same.versions], 'has the same schema'], [referrers.versions, 'refers to it']]) {
            for (const each of versions) {
                for (const use of await usesOf(each, signal)) found.set(`${use.topic} ${each.subject}`, { ...use, subject: each.subject, why });
            }
        }
        rows.update([...found.values()].filter((row) => existing.has(row.topic)));
    }
    read().catch(box.fail);
    return box.root;
}
