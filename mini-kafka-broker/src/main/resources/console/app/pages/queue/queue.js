// @ts-check
import { BrokerError, callForOne } from '../../api.js';
import { errorBox } from '../../components/errors.js';
import { ageOf, confirmGroupDeletion, groupName } from '../../components/groups.js';
import { figure, heading, panel } from '../../components/panel.js';
import {
    WAITING, countColumn, describeQueues, isLagUnknown, oldestUnfinished, queueBadge, topicsOf, total, totalText, waitingLetters,
} from '../../components/queues.js';
import { editableSettings } from '../../components/settings.js';
import { table } from '../../components/table.js';
import { throughputPanel } from '../../components/throughput.js';
import { fill, h, setText } from '../../dom.js';
import { count, counted } from '../../format.js';
import { offer } from '../../permissions.js';
import { poll } from '../../poll.js';
import { onSamples } from '../../samples.js';
import { queueActions } from './actions.js';
import { queueCharts } from './charts.js';
import { deadLetters } from './dead-letters.js';
import { watchMirrored } from './mirrored.js';
import { problemList, recordLink } from './problems.js';

/**
 * @typedef {import('../../components/queues.js').QueuePartition} QueuePartition
 * @typedef {import('../../components/queues.js').Count} Count
 */

/** @type {[string, Count[] | null, Partial<Record<Count, string>>][]} a figure's name, what it adds up (null: the backlog), and its note */
const FIGURES = [
    ['Ready', ['ready'], {}],
    ['Held', ['held'], {}],
    ['Waiting', WAITING, {
        waitingBackoff: 'after a failure', waitingDelay: 'delayed', waitingKey: 'behind their key',
        waitingTransaction: 'at most behind an open transaction',
    }],
    ['Dead letters', null, { dead: 'more not copied yet', dropped: 'dropped' }],
    ['Expired', ['expired'], { expired: 'deleted unfinished' }],
];

/**
 * One queue: the state of its records, what holds it up, its workers, dead letters and settings.
 *
 * @param {import('../../router.js').Visit} visit
 */
export function queuePage({ root, path: [groupId], signal, title }) {
    const name = groupName(groupId);
    title(name);
    const describe = describeQueues([{ groupId }]);
    const badge = h('span', { class: 'badge', id: 'queue-state', hidden: true });
    const remove = h('button', {
        type: 'button', id: 'delete-queue',
        onclick: () => confirmGroupDeletion(groupId, 'queue', 'It forgets which records are finished. Its workers have to have left.'),
    }, 'Delete');
    /** @type {string[]} */
    let jobTopics = [];
    let letterTopic = '';
    const allTopics = () => letterTopic === '' ? jobTopics : [...new Set([...jobTopics, letterTopic])];
    const mirrored = watchMirrored(() => {
        actions.showTopics();
        letters.showActions();
    }, signal);
    const actions = queueActions(groupId, offer(remove, 'DELETE', 'group', groupId), mirrored.isWritable, signal);
    const charts = queueCharts(groupId, signal);
    const failure = h('div', {});
    const problems = problemList();
    const figures = FIGURES.map(([text]) => figure(text, text.split(' ')[0].toLowerCase()));
    const oldest = figure('Oldest unfinished', 'oldest');
    const partitions = partitionsTable(name);
    const workers = workersTable(name);
    const letters = deadLetters(groupId, () => allTopics().every(mirrored.isWritable), signal);
    const settings = editableSettings('groups', groupId, signal, (entries) => {
        const setting = entries.find((e) => e.name === 'errors.deadletterqueue.topic.name');
        letterTopic = setting?.value ?? '';
        letters.use(letterTopic, setting?.source === 'group');
        mirrored.use(allTopics());
        return entries.filter((e) => /^(share|errors)\./.test(e.name));
    });
    const content = h('div', { class: 'page', hidden: true },
        mirrored.note,
        problems.root,
        h('div', { class: 'figures' }, figures.map((f) => f.root), oldest.root),
        charts.root,
        panel('Partitions', { id: 'partitions', calls: () => describe }, partitions.root).root,
        panel('Workers', { id: 'workers', calls: () => describe }, workers.root).root,
        letters.root,
        settings,
        throughputPanel({ groupId }, signal));
    fill(root, h('p', { class: 'crumbs' }, h('a', { href: '#/queues' }, 'Queues')), heading([name, ' ', badge], actions.root), failure, content);

    const backlog = figures[FIGURES.findIndex(([, counts]) => !counts)].value;
    onSamples(signal, (s) => setText(backlog, waitingLetters(s.queues.find((q) => q.groupId === groupId))));
    poll(async () => {
        /** @type {import('../../components/queues.js').Queue} */
        const queue = await callForOne(describe.method, describe.params, 'groups', signal);
        fill(failure);
        content.hidden = badge.hidden = false;
        queueBadge(badge, queue);
        problems.update(queue);
        FIGURES.forEach(([, counts, notes], i) => {
            if (counts) setText(figures[i].value, totalText(queue.partitions, ...counts));
            setText(figures[i].note, Object.entries(notes)
                .map(([part, text]) => ({ n: total(queue.partitions, /** @type {Count} */ (part)), text }))
                .flatMap(({ n, text }) => n > 0 ? `${count(n)} ${text}` : [])
                .join('\n'));
        });
        setText(oldest.value, ageOf(oldestUnfinished(queue.partitions)));
        setText(oldest.note, isLagUnknown(queue.partitions) ? 'no leader answers for a partition'
            : counted(total(queue.partitions, 'lag'), 'unfinished record'));
        partitions.update(queue.partitions);
        workers.update(queue.members);
        jobTopics = topicsOf(queue);
        mirrored.use(allTopics());
        actions.update(queue);
        charts.update(queue);
    }, {
        everyMs: 1000,
        signal,
        onError: (e) => {
            fill(failure, errorBox(e));
            if (e instanceof BrokerError && e.error === 'GROUP_ID_NOT_FOUND') content.hidden = badge.hidden = actions.root.hidden = true;
        },
    });
}

/** @param {string} name */
function partitionsTable(name) {
    const one = (/** @type {QueuePartition} */ p) => [p];
    const key = (/** @type {QueuePartition} */ p) => `${p.topic}-${p.partition}`;
    /** @type {import('../../components/table.js').Column<QueuePartition>[]} */
    const columns = [
        { title: 'Partition', sort: key, text: key },
        {
            title: 'Start', numeric: true,
            update: (cell, p) => {
                const text = p.startOffset < 0 ? '–' : count(p.startOffset);
                if (cell.textContent !== text) fill(cell, p.startOffset < 0 ? text : recordLink(p.topic, p.partition, p.startOffset, text));
            },
        },
        { title: 'End', numeric: true, text: (p) => p.lagUnknown ? '–' : count(p.endOffset) },
        countColumn('Ready', one, 'ready'),
        countColumn('Held', one, 'held'),
        countColumn('Backoff', one, 'waitingBackoff'),
        countColumn('Delayed', one, 'waitingDelay'),
        countColumn('Behind key', one, 'waitingKey'),
        countColumn('Dead, not copied', one, 'dead'),
        { title: 'Oldest', numeric: true, text: (p) => ageOf(oldestUnfinished([p])), sort: (p) => p.oldestMs ?? -1 },
    ];
    return table({ caption: `Partitions of ${name}`, columns, key, empty: 'This queue has not begun in any topic.', cards: true });
}

/** @param {string} name */
function workersTable(name) {
    /** @type {import('../../components/table.js').Column<import('../../components/queues.js').Worker>[]} */
    const columns = [
        { title: 'Client', text: (w) => w.clientId, sort: (w) => w.clientId },
        { title: 'Host', text: (w) => w.host },
        { title: 'Topics', text: (w) => w.subscribedTopics.join(', ') },
        { title: 'Member', text: (w) => w.memberId },
    ];
    return table({
        caption: `Workers of ${name}`,
        columns,
        key: (w) => w.memberId,
        empty: 'No worker has joined. Those that call receive, as curl does, are not listed.',
        cards: true,
    });
}
