// @ts-check
import { call } from '../../api.js';
import { bucketNote } from '../../components/bucket.js';
import { errorBox } from '../../components/errors.js';
import { mirrorLink } from '../../components/mirrors.js';
import { heading } from '../../components/panel.js';
import { loadSubjects, marksByTopic, showMarks } from '../../components/topic-marks.js';
import { deleteTopic, emptyTopic, replicasOf } from '../../components/topics.js';
import { fill, h } from '../../dom.js';
import { may, offer, offerIf } from '../../permissions.js';
import { poll } from '../../poll.js';
import { link } from '../../router.js';
import { onSamples, refresh, samples } from '../../samples.js';
import { hasLogins } from '../../session.js';
import { flowTab } from '../flow.js';
import { accessTab } from './access.js';
import { topicFacts } from './facts.js';
import { groupsTab } from './groups.js';
import { partitionsTab } from './partitions.js';
import { produceDialog } from './produce.js';
import { recordsTab } from './records.js';
import { schemasTab } from './schemas.js';
import { settingsTab } from './settings.js';

/**
 * One topic: `#/topics/NAME/TAB`.
 *
 * @typedef {{root: HTMLElement, topic: string, partitions: number, isMirrored: () => boolean, query: URLSearchParams,
 *   signal: AbortSignal}} Tab a mirrored topic is read-only
 */

const UNKNOWN_TOPIC = 3;

/** @type {Record<string, {text: string, show: (tab: Tab) => void, isOffered?: (topic: string) => Promise<boolean>}>} */
const TABS = {
    records: { text: 'Records', show: recordsTab, isOffered: (topic) => may('READ', 'topic', topic) },
    partitions: { text: 'Partitions', show: partitionsTab },
    flow: { text: 'Flow', show: flowTab },
    groups: { text: 'Groups', show: groupsTab },
    schemas: { text: 'Schemas', show: schemasTab },
    settings: { text: 'Settings', show: settingsTab, isOffered: (topic) => may('DESCRIBE_CONFIGS', 'topic', topic) },
    access: { text: 'Access', show: accessTab, isOffered: async () => await hasLogins() && may('DESCRIBE', 'cluster') },
};

/** @param {import('../../router.js').Visit} visit */
export async function topicPage({ root, path, query, signal, title }) {
    const [topic] = path;
    title(topic);
    const content = h('div', {});
    const heads = h('div', {}, heading(topic));
    fill(root, h('p', { class: 'crumbs' }, h('a', { href: '#/topics' }, 'Topics')), heads, content);
    try {
        const tab = path[1] ?? (await may('READ', 'topic', topic) ? 'records' : 'partitions');
        const { topics: [found] } = await call('metadata', { topics: [topic] }, signal);
        if (found.error?.code === UNKNOWN_TOPIC) throw new Error(`${found.error.message}. Check the name, or create it on the page Topics.`);
        if (found.error) throw new Error(found.error.message);
        const partitions = found.partitions.length;
        let { mirror } = found;
        const note = h('p', { id: 'mirrored', class: 'note' });
        const showHeading = () => {
            fill(heads, heading(topic, !found.internal && [!mirror && [produceButton(topic, signal), emptyButton(topic)], deleteButton(topic)]));
            fill(note, mirror && ['Read-only until the mirror ', mirrorLink({ name: mirror }), ' is promoted. Produce records at its source.']);
        };
        showHeading();
        const marks = related(topic, signal);
        poll(async () => {
            const now = await call('metadata', { topics: [topic] }, signal);
            if (now.topics[0].mirror !== mirror) {
                mirror = now.topics[0].mirror;
                showHeading();
            }
            marks.update(await loadSubjects(now, signal), now.topics[0].tiered);
        }, { everyMs: 5000, signal });
        heads.after(topicFacts(topic, signal), replicasNote(found), note, bucketNote(topic, signal), marks.root, tabs(topic, tab));
        (TABS[tab] ?? TABS.records).show({ root: content, topic, partitions, isMirrored: () => !!mirror, query, signal });
    } catch (e) {
        if (!signal.aborted) fill(content, errorBox(/** @type {Error} */ (e)));
    }
}

/**
 * @param {string} topic
 * @param {AbortSignal} signal
 */
function produceButton(topic, signal) {
    return offer(h('button', {
        type: 'button', class: 'primary', id: 'produce', onclick: () => produceDialog(topic, signal),
    }, 'Produce a record'), 'WRITE', 'topic', topic);
}

/** @param {string} topic */
function emptyButton(topic) {
    return offer(h('button', {
        type: 'button', id: 'empty-topic', onclick: () => emptyTopic(topic, () => document.dispatchEvent(new Event('records-changed'))),
    }, 'Empty'), 'DELETE', 'topic', topic);
}

/** @param {string} topic */
function deleteButton(topic) {
    return offer(h('button', {
        type: 'button', id: 'delete-topic',
        onclick: () => deleteTopic(topic, (goTo) => {
            refresh();
            goTo('#/topics');
        }),
    }, 'Delete'), 'DELETE', 'topic', topic);
}

/**
 * The links to the topic's subjects, queues, streams groups and tiering.
 *
 * @param {string} name
 * @param {AbortSignal} signal
 */
function related(name, signal) {
    const root = h('div', { id: 'related' });
    /** @type {string[]} */
    let subjects = [];
    let tiered = false;
    const show = () => showMarks(root, marksByTopic([{ name, tiered }], subjects, samples.last).get(name) ?? []);
    onSamples(signal, show);
    return {
        root,
        /**
         * @param {string[]} now all subjects that the user may see
         * @param {boolean} [isTiered]
         */
        update: (now, isTiered = false) => {
            subjects = now;
            tiered = isTiered;
            show();
        },
    };
}

/** @param {Parameters<typeof replicasOf>[0]} metadata */
function replicasNote(metadata) {
    const { missing, text } = replicasOf(metadata);
    return h('p', { id: 'replicas', class: 'note', hidden: !missing }, `${text} replicas: there are too few brokers.`);
}

/**
 * @param {string} topic
 * @param {string} current
 */
function tabs(topic, current) {
    return h('nav', { class: 'tabs', 'aria-label': 'Of this topic' }, Object.entries(TABS).map(([name, { text, isOffered }]) => {
        const a = h('a', { href: link(['topics', topic, name]), 'aria-current': name === current ? 'page' : null }, text);
        return isOffered ? offerIf(a, isOffered(topic)) : a;
    }));
}
