// @ts-check
import { call, callForOne } from '../../api.js';
import { leaderName } from '../../cluster.js';
import { field, integer } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { BY_OFFSETS, deletionOf, describeTopic, isInternal, lossesIn } from '../../components/topics.js';
import { fill, h } from '../../dom.js';
import { bytes, count } from '../../format.js';
import { offer } from '../../permissions.js';
import { link } from '../../router.js';
import { onSamples, refresh } from '../../samples.js';
import { placementPanel } from './move.js';

/** @param {import('./topic.js').Tab} tab */
export function partitionsTab({ root, topic, signal }) {
    let total = 0;
    /** @type {ReturnType<typeof table> | null} */
    let partitions = null; // until it is known whether there is a cluster
    const create = (/** @type {boolean} */ isCluster) => table({
        caption: `Partitions of ${topic}`,
        columns: [
            {
                title: 'Partition', numeric: true, sort: (p) => p.partition,
                create: (p) => h('a', { href: link(['topics', topic, 'records'], { partition: String(p.partition) }) }, p.partition),
            },
            ...(isCluster ? REPLICA_COLUMNS : []),
            { title: 'First offset', numeric: true, text: (p) => known(count, p.logStartOffset), sort: (p) => p.logStartOffset },
            { title: 'End offset', numeric: true, text: (p) => known(count, p.logEndOffset), sort: (p) => p.logEndOffset },
            { title: 'Readable to', numeric: true, text: (p) => known(count, p.highWatermark), sort: (p) => p.highWatermark },
            {
                title: 'Last stable', numeric: true, text: (p) => known(count, p.lastStableOffset), sort: (p) => p.lastStableOffset,
            },
            {
                title: 'Records', numeric: true, text: (p) => known(count, p.logEndOffset && p.logEndOffset - p.logStartOffset),
                sort: (p) => p.logEndOffset - p.logStartOffset,
            },
            { title: 'On disk', numeric: true, text: (p) => known(bytes, p.sizeBytes), sort: (p) => p.sizeBytes },
            { title: 'Segments', numeric: true, text: (p) => known(count, p.segments), sort: (p) => p.segments },
            {
                title: '', create: (p) => !isInternal(topic) && offer(h('button', {
                    type: 'button', class: 'quiet', 'aria-label': `Delete records of partition ${p.partition}`,
                    onclick: () => deleteRecordsDialog(topic, p.partition),
                }, 'Delete records'), 'DELETE', 'topic', topic),
            },
        ],
        key: (p) => String(p.partition),
        empty: 'No partitions.',
        most: 2000,
    });
    const content = h('div', {});
    const all = panel('Partitions', {
        id: 'logs',
        calls: () => ({ method: 'describeLogDirs', params: { topics: [topic] } }),
        actions: !isInternal(topic) && offer(h('button', {
            type: 'button', id: 'add-partitions', onclick: () => addPartitionsDialog(topic, total),
        }, 'Add partitions'), 'ALTER', 'topic', topic),
    }, content, h('p', { class: 'note' }, BY_OFFSETS));
    fill(root, h('div', { class: 'page' }, all.root, placementPanel(topic, signal)));
    onSamples(signal, (s) => {
        all.works();
        if (!partitions) {
            partitions = create(s.cluster !== null);
            fill(content, partitions.root);
        }
        const own = partitionsOf(s, topic);
        total = own.length;
        partitions.update(own);
    }, all.fail);
}

/** @type {import('../../components/table.js').Column<any>[]} */
const REPLICA_COLUMNS = [
    { title: 'Leader', numeric: true, text: (p) => leaderName(p.leader), sort: (p) => p.leader },
    { title: 'Replicas', numeric: true, text: (p) => p.replicas.join(', ') },
    { title: 'In sync', numeric: true, text: (p) => p.isr.join(', ') || 'none', sort: (p) => p.isr.length },
];

/**
 * In a cluster all of them, even if no broker runs that has the log. Then there are no offsets.
 *
 * @param {import('../../samples.js').Sample} s
 * @param {string} topic
 * @returns {any[]}
 */
function partitionsOf({ cluster, partitions }, topic) {
    const logs = partitions.filter((p) => p.topic === topic);
    return cluster
        ? cluster.partitions.filter((p) => p.topic === topic)
            .map((p) => ({ ...p, ...logs.find((log) => log.partition === p.partition) }))
        : logs;
}

/**
 * @param {(n: number) => string} format
 * @param {number | undefined} n
 */
function known(format, n) {
    return n === undefined ? '–' : format(n);
}

/**
 * @param {string} topic
 * @param {number} now how many it has
 */
function addPartitionsDialog(topic, now) {
    const input = h('input', { type: 'number', name: 'partitions', min: now + 1, max: 10000, required: true, value: now + 1, autofocus: true });
    formDialog({
        title: 'Add partitions',
        fields: field('Partitions in all', input, `It has ${now}. New records of a key may go to another partition than its old ones.`),
        submit: 'Add',
        calls: () => ({
            method: 'createPartitions',
            params: { topics: [{ name: topic, partitions: integer(input, 'Partitions in all') }] },
        }),
        dangers: async ({ params }) => {
            const [has, wanted] = [(await describeTopic(topic)).partitions.length, params.topics[0].partitions];
            if (has >= wanted) throw new Error(`${topic} has ${has} partitions already`);
            const objection = await call('checkLoss', { growTopic: topic }).then(({ growth }) => growth.objection, (e) => e.message);
            return [
                `${topic} goes from ${has} to ${wanted} partitions, which cannot be undone`,
                ...objection ? [`${objection}. Before you add them anyway, read "Continue after a topic has grown" in docs/guides/kafka-streams.md`] : [],
            ];
        },
        run: async ({ method, params }) => {
            await callForOne(method, params, 'topics');
            notify(`${topic} has ${params.topics[0].partitions} partitions.`);
            refresh();
        },
    });
}

/**
 * @param {string} topic
 * @param {number} partition
 */
function deleteRecordsDialog(topic, partition) {
    const offset = h('input', { type: 'number', name: 'offset', min: -1, required: true, autofocus: true });
    formDialog({
        title: `Delete old records of ${topic}-${partition}`,
        fields: field('First offset that is to stay', offset, 'All records before it are gone for good. -1: all that it has now.'),
        submit: 'Delete records',
        danger: true,
        keepsCall: true,
        calls: async () => {
            const wanted = integer(offset, 'The offset');
            const { method, params: { partitions: [all] } } = await deletionOf(topic, [{ partition }]);
            if (wanted > all.offset) throw new Error(`The offset is ${wanted}; allowed: at most ${all.offset}, the end of the partition`);
            return { method, params: { partitions: [wanted < 0 ? all : { ...all, offset: wanted }] } };
        },
        dangers: ({ params }) => lossesIn(topic, params.partitions[0].topicId, { deleteRecords: params.partitions }),
        run: async ({ method, params }) => {
            const { logStartOffset } = await callForOne(method, params, 'partitions');
            notify(`${topic}-${partition} begins at offset ${logStartOffset} now.`);
            refresh();
        },
    });
}
