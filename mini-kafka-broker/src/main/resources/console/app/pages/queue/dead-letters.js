// @ts-check
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { decode } from '../../decode.js';
import { h, setText } from '../../dom.js';
import { clock } from '../../format.js';
import { preview } from '../../forms.js';
import { poll } from '../../poll.js';
import { link } from '../../router.js';
import { samples } from '../../samples.js';
import { Browser } from '../topic/browse.js';
import { recordLink } from './problems.js';

/**
 * The newest dead letters of a group. Other groups may use the same topic.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 */

const READ = 100;
const SHOWN = 20;

/**
 * @param {string} groupId
 * @param {AbortSignal} signal
 */
export function deadLetters(groupId, signal) {
    /** @type {string | null} empty if the group has none; null until its settings are there */
    let topic = null;
    let readAt = '';
    const backlog = () => samples.last?.queues.find((q) => q.groupId === groupId)?.backlog;
    /** @type {import('../../api.js').Call[]} */
    let calls = [];
    /** @type {import('../../components/table.js').Column<StreamRecord>[]} */
    const columns = [
        { title: 'Died', create: (r) => recordLink(topic ?? '', r.partition, r.offset, clock(r.timestamp)) },
        { title: 'From', text: (r) => `${header(r, 'topic')}-${header(r, 'partition')}, offset ${header(r, 'offset')}` },
        { title: 'Redriven', text: (r) => r.offset < (backlog()?.redriven.get(r.partition) ?? 0) ? 'yes' : 'no' },
        { title: 'Deliveries', numeric: true, text: (r) => header(r, 'delivery.count') },
        { title: 'Reason', text: (r) => header(r, 'message') },
        { title: 'Key', text: (r) => preview(r.key, 60, r.decodedKey) },
        { title: 'Value', text: (r) => preview(r.value, 120, r.decodedValue) },
    ];
    const letters = table({ caption: 'Dead letters', columns, key: (r) => `${r.partition}:${r.offset}`, empty: '', cards: true });
    letters.root.hidden = true;
    const note = h('p', { class: 'note' });
    const all = h('a', { class: 'button quiet', hidden: true }, 'All of them');
    const box = panel('Dead letters', { id: 'dead-letters', actions: all, calls: () => calls }, letters.root, note);
    const again = poll(read, { everyMs: 2000, signal, onError: box.fail });

    async function read() {
        const now = `${topic} ${samples.last?.topics.get(topic ?? '')?.endOffsets} ${[...backlog()?.redriven ?? []]}`;
        if (topic === null && backlog()?.error) throw backlog()?.error;
        if (topic === null || now === readAt) return;
        all.hidden = topic === '';
        if (topic === '') {
            letters.root.hidden = true;
            setText(note, 'This queue drops its dead records. The setting errors.deadletterqueue.topic.name keeps them.');
        } else {
            all.href = link(['topics', topic, 'records']);
            const browser = new Browser(topic, null, READ, signal);
            const own = (await browser.first({ kind: 'latest' })).filter((r) => header(r, 'group') === groupId);
            await decode(own.slice(0, SHOWN), signal).catch(() => {}); // without their schemas they are shown as bytes
            calls = browser.calls;
            letters.root.hidden = own.length === 0;
            letters.update(own.slice(0, SHOWN));
            setText(note, own.length > 0
                ? `The newest in ${topic}. The command mini-kafka queues redrive puts the new ones back into the queue.`
                : `There are none in ${browser.hasMore ? `the last ${READ} records of ` : ''}${topic}.`);
        }
        box.works();
        readAt = now;
    }

    return {
        root: box.root,
        /** @param {string} name of the group's dead-letter topic; empty for none */
        use: (name) => {
            if (name === topic) return;
            topic = name;
            letters.update([]);
            again();
        },
    };
}

/**
 * @param {StreamRecord} record
 * @param {string} name without the prefix that all headers of dead letters have
 */
function header(record, name) {
    const value = record.headers?.findLast((each) => each.key === `__dlq.errors.${name}`)?.value;
    return typeof value === 'string' ? value.slice(0, 1024) : '';
}
