// @ts-check
import { call } from '../api.js';
import { watchBucket } from '../components/bucket.js';
import { showBadge } from '../components/mirrors.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { loadSubjects, marksByTopic, showMarks } from '../components/topic-marks.js';
import { BY_OFFSETS, deleteTopic, isInternal, rateText, recordsText, replicasOf } from '../components/topics.js';
import { fill, h } from '../dom.js';
import { bytes, count } from '../format.js';
import { offer } from '../permissions.js';
import { poll } from '../poll.js';
import { link, remember } from '../router.js';
import { onSamples, refresh, samples } from '../samples.js';
import { createTopicButton } from './create-topic.js';
import { topicPage } from './topic/topic.js';

const MOST_MARKS = 4;

/**
 * `#/topics` and what is below it.
 *
 * @type {import('../router.js').Page}
 */
export function topicsPages(visit) {
    if (visit.path.length > 0) topicPage(visit);
    else topicsPage(visit);
}

/** @param {import('../router.js').Visit} visit */
function topicsPage({ root, query, signal, title }) {
    title('Topics');
    const filter = h('input', {
        type: 'search', name: 'filter', placeholder: 'Find a topic', 'aria-label': 'Find a topic', value: query.get('find') ?? '',
        oninput: () => {
            remember(link(['topics'], { find: filter.value }));
            show();
        },
    });
    const internal = h('input', { type: 'checkbox', name: 'internal', onchange: show });
    const topics = table({
        caption: 'Topics',
        columns: [
            {
                title: 'Topic', sort: (t) => t.name,
                create: (t) => h('span', {}, h('a', { href: link(['topics', t.name]) }, t.name), h('span', { class: 'badge after' })),
                update: (cell, t) => showBadge(cell.querySelector('.badge'), [t.offline > 0 ? `${count(t.offline)} offline` : '', 'bad']),
            },
            { title: 'Related', update: (cell, t) => showMarks(cell, marks.get(t.name) ?? [], MOST_MARKS) },
            { title: 'Partitions', numeric: true, text: (t) => count(t.partitions), sort: (t) => t.partitions },
            { title: 'Replicas', numeric: true, text: (t) => replicas.get(t.name) ?? '' },
            { title: 'Records', numeric: true, text: recordsText, sort: (t) => t.records },
            { title: 'Records/s', numeric: true, text: rateText, sort: (t) => t.recordsPerS },
            { title: 'On disk', numeric: true, text: (t) => `${t.unknown > 0 && t.sizeBytes >= 0 ? '≥ ' : ''}${bytes(t.sizeBytes)}`, sort: (t) => t.sizeBytes },
            {
                title: '', create: (t) => h('span', { class: 'row-actions' },
                    offer(h('a', { class: 'button quiet', href: link(['topics', t.name, 'settings']),
                        'aria-label': `Settings of ${t.name}` }, 'Settings'), 'DESCRIBE_CONFIGS', 'topic', t.name),
                    !isInternal(t.name) && offer(h('button', { type: 'button', class: 'quiet',
                        'aria-label': `Delete ${t.name}`, onclick: () => deleteTopic(t.name, refresh) }, 'Delete'), 'DELETE', 'topic', t.name)),
            },
        ],
        key: (t) => t.name,
        filter: false,
        empty: 'No topic here. One is created by the button above, or by the first record that is sent to it.',
        cards: true,
    });
    const all = panel('All topics', { id: 'topics', calls: () => ({ method: 'describeLogDirs', params: {} }) },
        h('div', { class: 'bar' }, filter, h('label', { class: 'check' }, internal, 'internal ones too')),
        topics.root,
        h('p', { class: 'note' }, BY_OFFSETS));
    fill(root,
        heading('Topics', createTopicButton(signal)),
        all.root);

    /** @type {import('../samples.js').TopicSum[]} */
    let known = [];
    /** @type {Map<string, string>} */
    let replicas = new Map();
    /** @type {string[]} */
    let subjects = [];
    /** @type {ReturnType<typeof marksByTopic>} */
    let marks = new Map();
    /** @type {Map<string, number>} */
    let inBucket = new Map();
    function show() {
        if (!samples.last) return; // the table would say that there is no topic
        marks = marksByTopic(samples.last.metadata.topics, subjects, samples.last, inBucket);
        const wanted = filter.value.trim().toLowerCase();
        topics.update(known.filter((t) => (internal.checked || !isInternal(t.name)) && t.name.toLowerCase().includes(wanted)));
    }
    onSamples(signal, (s) => {
        all.works();
        known = [...s.topics.values()];
        replicas = new Map(s.metadata.topics.map((t) => [t.name, replicasOf(t).text]));
        show();
    }, all.fail);
    watchBucket(signal, 10_000, (bucket) => {
        inBucket = new Map(bucket.topics.map((topic) => [topic.name, topic.bytes]));
        show();
    }, () => inBucket.clear());
    poll(async () => {
        subjects = await loadSubjects(await call('metadata', { topics: [] }, signal), signal);
        show();
    }, { everyMs: 2000, signal });
}
