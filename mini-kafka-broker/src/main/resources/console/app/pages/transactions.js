// @ts-check
import { call, callForAll } from '../api.js';
import { formDialog } from '../components/form-dialog.js';
import { groupName } from '../components/groups.js';
import { notify } from '../components/notices.js';
import { heading, panel } from '../components/panel.js';
import { isBlocked } from '../components/queues.js';
import { table } from '../components/table.js';
import { isInternal } from '../components/topics.js';
import { fill, h, setLabel, setText } from '../dom.js';
import { clock, count, counted, duration } from '../format.js';
import { offer } from '../permissions.js';
import { poll } from '../poll.js';
import { link } from '../router.js';
import { onSamples, samples, waitsForTransaction } from '../samples.js';

/**
 * The transactions of producers: which are open, for how long, and who waits for them.
 *
 * @typedef {{transactionalId: string, state: string, producerId: number, startMs: number}} Listed
 * @typedef {{topic: string, partition: number}} Partition
 */

const MOST_NAMED = 4;

/** @type {import('../router.js').Page} */
export function transactionsPage({ root, signal, title }) {
    title('Transactions');
    /** @type {Map<string, {partitions: Partition[], markerFailure?: string}>} those of open transactions, by id */
    let described = new Map();
    /** @type {Listed[]} */
    let listed = [];
    const partitionsOf = (/** @type {Listed} */ t) => described.get(t.transactionalId)?.partitions ?? [];
    const transactions = table({
        caption: 'Transactional ids',
        columns: [
            { title: 'Transactional id', wide: true, text: (t) => t.transactionalId, sort: (t) => t.transactionalId },
            {
                title: 'State', sort: (t) => t.state, create: () => h('span', { class: 'badge' }),
                update: (cell, t) => stateBadge(cell, t, described.get(t.transactionalId)?.markerFailure),
            },
            { title: 'Open for', numeric: true, text: (t) => isOpen(t) ? duration(ageOf(t)) : '–', sort: ageOf },
            { title: 'Partitions', create: () => h('span', {}), update: (cell, t) => partitionLinks(cell, partitionsOf(t)) },
            { title: 'Who waits', text: (t) => waiting(partitionsOf(t)) },
            {
                title: '', create: (t) => offer(h('button', {
                    type: 'button', class: 'quiet', 'aria-label': `Abort the transaction of ${t.transactionalId}`,
                    onclick: () => {
                        const now = listed.find((each) => each.transactionalId === t.transactionalId) ?? t;
                        abortDialog(now, partitionsOf(now), again);
                    },
                }, 'Abort'), 'ALTER', 'cluster'),
                update: (cell, t) => { /** @type {HTMLElement} */ (cell.firstElementChild).hidden = t.state !== 'ongoing'; },
            },
        ],
        key: (t) => t.transactionalId,
        filter: false,
        empty: 'No open transaction here.',
        cards: true,
    });
    const describe = () => ({ method: 'describeTransactions', params: { transactionalIds: [...described.keys()] } });
    const filter = h('input', {
        type: 'search', name: 'filter', placeholder: 'Find a transactional id', 'aria-label': 'Find a transactional id', oninput: show,
    });
    const idle = h('input', { type: 'checkbox', name: 'idle', onchange: () => again() });
    const list = () => ({ method: 'listTransactions', params: idle.checked ? {} : { openForMs: 0 } });
    const all = panel('Transactional ids', { calls: () => [list(), describe()] },
        h('div', { class: 'bar' }, filter, h('label', { class: 'check' }, idle, 'those without a transaction too')),
        transactions.root);
    fill(root, heading('Transactions'), all.root);

    const again = poll(async () => {
        const asked = list();
        const now = await call(asked.method, asked.params, signal);
        const open = now.transactions.filter(isOpen).sort((/** @type {Listed} */ a, /** @type {Listed} */ b) => a.startMs - b.startMs);
        const ids = open.map((/** @type {Listed} */ t) => t.transactionalId);
        const details = await callForAll('describeTransactions', 'transactionalIds', ids, 'transactions', signal);
        described = new Map(details.map((t) => [t.transactionalId, t]));
        listed = [...open, ...now.transactions.filter((/** @type {Listed} */ t) => !isOpen(t))];
        all.works();
        show();
    }, { everyMs: 1000, signal, onError: all.fail });
    onSamples(signal, show);

    function show() {
        const wanted = filter.value.trim().toLowerCase();
        transactions.update(listed.filter((t) => t.transactionalId.toLowerCase().includes(wanted)));
    }
}

/** @param {Listed} t */
function isOpen(t) {
    return t.startMs >= 0;
}

/** @param {Listed} t */
function ageOf(t) {
    return isOpen(t) ? Math.max(0, Date.now() - t.startMs) : -1;
}

/**
 * @param {HTMLElement} cell
 * @param {Listed} t
 * @param {string} [markerFailure]
 */
function stateBadge(cell, t, markerFailure) {
    const badge = /** @type {HTMLElement} */ (cell.firstElementChild);
    setText(badge, t.state);
    setLabel(badge, 'title', markerFailure ?? '');
    badge.dataset.kind = markerFailure ? 'warn' : isOpen(t) ? 'set' : 'plain';
}

/**
 * @param {HTMLElement} cell
 * @param {Partition[]} partitions
 */
function partitionLinks(cell, partitions) {
    const text = partitions.map((p) => `${p.topic}-${p.partition}`).join();
    if (cell.dataset.shown === text) return;
    cell.dataset.shown = text;
    const own = partitions.filter((p) => !isInternal(p.topic));
    const links = own.slice(0, MOST_NAMED).flatMap((p) => [
        h('a', { href: link(['topics', p.topic, 'records'], { partition: String(p.partition) }) }, `${p.topic}-${p.partition}`), ' ']);
    fill(cell, links,
        own.length > MOST_NAMED && `and ${count(own.length - MOST_NAMED)} more `,
        partitions.length > own.length && h('small', {}, 'offsets of groups'));
}

/**
 * The groups and queues that have read up to an open transaction.
 *
 * @param {Partition[]} partitions
 */
function waiting(partitions) {
    const { groups = [], queues = [] } = samples.last ?? {};
    const isOwn = (/** @type {Partition} */ p) => partitions.some((own) => own.topic === p.topic && own.partition === p.partition);
    const names = [
        ...groups.filter((g) => g.partitions.filter(waitsForTransaction).some(isOwn)),
        ...queues.filter((q) => q.partitions.filter(isBlocked).some(isOwn)),
    ].map((g) => groupName(g.groupId));
    return names.length > MOST_NAMED ? `${names.slice(0, MOST_NAMED).join(', ')} and ${names.length - MOST_NAMED} more` : names.join(', ') || '–';
}

/**
 * @param {Listed} transaction
 * @param {Partition[]} partitions
 * @param {() => void} done
 */
function abortDialog({ transactionalId, startMs }, partitions, done) {
    formDialog({
        title: 'Abort a transaction',
        fields: h('p', {}, `This transaction began at ${clock(startMs)}, and has ${counted(partitions.length, 'partition')}. `,
            'Consumers with read_committed will never see its records. The producer ', h('code', {}, transactionalId),
            ' cannot go on, and has to be started again.'),
        submit: 'Abort the transaction',
        danger: true,
        calls: () => ({ method: 'abortTransaction', params: { transactionalId, startMs } }),
        run: async ({ method, params }) => {
            await call(method, params);
            notify(`The transaction of ${transactionalId} is aborted.`);
            done();
        },
    });
}
