// @ts-check
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { decode } from '../../decode.js';
import { fill, h, setText } from '../../dom.js';
import { clock } from '../../format.js';
import { preview } from '../../forms.js';
import { unreadableText } from '../../outages.js';
import { offer } from '../../permissions.js';
import { poll } from '../../poll.js';
import { link } from '../../router.js';
import { onSamples, samples } from '../../samples.js';
import { Browser } from '../topic/browse.js';
import { header, ofQueue, readLetters } from './letters.js';
import { recordLink } from './problems.js';
import { settleButtons, settleDialog } from './settle-dialog.js';

/**
 * The newest dead letters of a group and the oldest ones that wait, or those that a search finds, with buttons to retry or discard them.
 * Other groups may use the same topic.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 */

const READ = 100;
const SHOWN = 20;

/**
 * @param {string} groupId
 * @param {() => boolean} maySettle whether the buttons are offered
 * @param {AbortSignal} signal
 */
export function deadLetters(groupId, maySettle, signal) {
    /** @type {string | null} empty if the group has none; null until its settings are there */
    let topic = null;
    let readAt = '';
    const backlog = () => samples.last?.queues.find((q) => q.groupId === groupId)?.backlog;
    /** @type {StreamRecord[]} */
    let shown = [];
    const stateOf = (/** @type {StreamRecord} */ r) => {
        const is = (/** @type {'settled' | 'retried' | 'discarded'} */ state) =>
            backlog()?.[state]?.some(({ partition, from, to }) => partition === r.partition && from <= r.offset && r.offset < to);
        if (!is('settled')) return backlog()?.settled ? 'pending' : 'unknown';
        return is('retried') ? 'retried' : is('discarded') ? 'discarded' : 'settled';
    };
    /** @type {import('../../api.js').Call[]} */
    let calls = [];
    /** @type {import('../../components/table.js').Column<StreamRecord>[]} */
    const columns = [
        { title: 'Place', numeric: true, text: key },
        { title: 'Died', create: (r) => recordLink(topic ?? '', r.partition, r.offset, clock(r.timestamp)) },
        { title: 'From', text: (r) => `${header(r, 'topic')}-${header(r, 'partition')}, offset ${header(r, 'offset')}` },
        { title: 'State', create: () => h('span', { class: 'badge' }), update: (cell, r) => stateBadge(cell, stateOf(r)) },
        { title: 'Deliveries', numeric: true, text: (r) => header(r, 'delivery.count') },
        { title: 'Reason', text: (r) => header(r, 'message') },
        { title: 'Key', text: (r) => preview(r.key, 60, r.decodedKey) },
        { title: 'Value', text: (r) => preview(r.value, 120, r.decodedValue) },
        {
            title: '',
            update: (cell, r) => {
                if (!['pending', 'unknown'].includes(stateOf(r)) || !maySettle()) fill(cell);
                else if (!cell.firstChild) fill(cell, settleButtons(groupId, topic ?? '', r));
            },
        },
    ];
    const letters = table({ caption: 'Dead letters', columns, key, empty: '', cards: true, filter: false });
    letters.root.hidden = true;
    const note = h('p', { class: 'note' });
    const search = h('input', {
        type: 'search', name: 'find-letter', placeholder: 'Search all dead letters', 'aria-label': 'Search all dead letters', oninput: () => again(),
    });
    const bar = h('div', { class: 'bar', hidden: true }, search);
    let whenEmpty = '';
    const all = h('a', { class: 'button quiet', hidden: true }, 'All of them');
    const redrive = h('button', { type: 'button', id: 'redrive', hidden: true, onclick: () => settleDialog(groupId, 'Redrive', null) }, 'Redrive');
    const aboutSettled = h('p', { class: 'note' });
    const uncounted = h('p', { class: 'note' });
    const box = panel('Dead letters', { id: 'dead-letters', actions: [offer(redrive, 'READ', 'group', `${groupId}.redrive`), all], calls: () => calls }, bar, letters.root, note, aboutSettled, uncounted);
    const again = poll(read, { everyMs: 2000, signal, onError: box.fail });
    onSamples(signal, () => {
        const { isUpperLimit, error } = backlog() ?? {};
        setText(uncounted, isUpperLimit && error ? `The number of dead letters is an upper limit: ${error.message}` : '');
        showActions();
    });

    function showActions() {
        redrive.hidden = !backlog()?.waiting || !maySettle();
        letters.update(shown);
        setText(aboutSettled, shown.some((r) => stateOf(r) === 'settled') ? 'Of a settled one, it is not known whether it was retried or discarded.' : '');
    }

    async function read() {
        const text = search.value;
        const now = `${topic} ${text} ${whenEmpty} ${samples.last?.topics.get(topic ?? '')?.endOffsets} ${JSON.stringify([backlog()?.settled, backlog()?.oldest])}`;
        if (topic === null && backlog()?.error) throw backlog()?.error;
        if (topic === null || now === readAt) return;
        all.hidden = bar.hidden = topic === '';
        if (topic === '') {
            letters.root.hidden = true;
            setText(note, whenEmpty);
        } else {
            all.href = link(['topics', topic, 'records']);
            const browser = new Browser(topic, null, READ, signal, text === '' ? {} : { search: text, where: ofQueue(groupId) });
            const newest = (await browser.first({ kind: 'latest' })).filter((r) => header(r, 'group') === groupId).slice(0, text ? READ : SHOWN);
            const older = (text ? [] : await oldestWaiting(topic)).filter((r) => !newest.some((other) => key(other) === key(r)));
            const own = [...newest, ...older.reverse()];
            await decode(own, signal).catch(() => {}); // without their schemas they are shown as bytes
            if (text !== search.value) return;
            calls = browser.calls;
            letters.root.hidden = own.length === 0;
            shown = own;
            showActions();
            const untested = browser.hasUntested ? ' Some could not be tested.' : '';
            setText(note, text ? `${browser.hasMore ? 'The newest ' : ''}${own.length} found in ${topic}.${untested}` : own.length > 0
                ? `The newest in ${topic}${older.length > 0 ? ', and the oldest pending ones' : ''}.`
                : `This queue has none in ${browser.hasMore ? `the last ${READ} records of ` : ''}${topic}.`);
            if (browser.unreadable.length > 0) throw new Error(`Dead letters are missing, because ${unreadableText(topic, browser.unreadable)}.`);
        }
        box.works();
        readAt = now;
    }

    /** @param {string} name of the topic */
    async function oldestWaiting(name) {
        const places = backlog()?.oldest ?? [];
        const found = places.length > 0 ? await readLetters(groupId, name, places, signal) : [];
        return found.filter((r) => stateOf(r) === 'pending').slice(0, SHOWN);
    }

    return {
        root: box.root,
        showActions,
        /**
         * @param {string} name of the group's dead-letter topic; empty for none
         * @param {boolean} isChosen whether the queue itself has this setting
         */
        use: (name, isChosen) => {
            whenEmpty = isChosen ? 'This queue drops its dead records. The setting errors.deadletterqueue.topic.name keeps them.'
                : 'There are none yet. The broker creates their topic with the first one.';
            if (name === topic) return;
            topic = name;
            letters.update(shown = []);
            again();
        },
    };
}

/** @param {StreamRecord} letter */
function key({ partition, offset }) {
    return `${partition}:${offset}`;
}

/**
 * @param {HTMLElement} cell
 * @param {string} state
 */
function stateBadge(cell, state) {
    const badge = /** @type {HTMLElement} */ (cell.firstElementChild);
    setText(badge, state);
    badge.dataset.kind = state === 'pending' ? 'warn' : 'plain';
}
