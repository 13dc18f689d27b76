// @ts-check
import { fill, h, setText } from '../../dom.js';
import { clock, time } from '../../format.js';
import { withShortNames } from './board.js';

/**
 * Why ownership changed, newest first.
 *
 * @typedef {{timeMs: number, epoch: number, cause: string, memberId: string | null, detail: string,
 *   partitions: {topic: string, partition: number, fromName: string | null, toName: string | null}[]}} Rebalance
 */

const SHOWN = 50;
const MOVES_SHOWN = 6;

export function historyOf() {
    const list = h('ol', { class: 'history', tabindex: '0', 'aria-label': 'Rebalances, newest first' });
    const note = h('p', { class: 'note' });
    let shown = '';
    return {
        /** @type {HTMLElement} */ root: h('div', {}, list, note),
        /** @param {Rebalance[]} steps oldest first */
        update: (steps) => {
            const newest = steps.at(-1);
            const state = `${steps.length} ${newest?.timeMs} ${newest?.epoch}`;
            if (state === shown) return; // who reads it keeps what is selected
            shown = state;
            const rebalances = merged(steps);
            fill(list, rebalances.slice(-SHOWN).reverse().map(entry));
            setText(note, rebalances.length === 0 ? 'Nothing has changed since the broker started.'
                : rebalances.length > SHOWN ? `The newest ${SHOWN} of ${rebalances.length}.` : '');
        },
    };
}

/**
 * The broker reports a rebalance in steps: old owners give partitions up, and new ones take them.
 *
 * @param {Rebalance[]} steps oldest first
 * @returns {Rebalance[]} each rebalance once, with the first and the last owner of each partition
 */
function merged(steps) {
    /** @type {Map<string, Rebalance['partitions'][number]>} */
    const moves = new Map();
    // A step may have an epoch of its own, but no rebalance moves a partition that has reached its new owner.
    const continues = (/** @type {Rebalance} */ { partitions }) =>
        partitions.length > 0 && partitions.every((move) => !moves.get(`${move.topic}-${move.partition}`)?.toName);
    return steps.flatMap((step, i) => {
        for (const move of step.partitions) {
            const key = `${move.topic}-${move.partition}`;
            moves.set(key, { ...move, fromName: (moves.get(key) ?? move).fromName });
        }
        const next = steps.at(i + 1);
        if (next?.detail === step.detail && (next.epoch === step.epoch || continues(next))) return [];
        const partitions = [...moves.values()];
        moves.clear();
        return [{ ...step, partitions }];
    });
}

/** @param {Rebalance} r */
function entry(r) {
    return h('li', {},
        h('div', {},
            h('time', { datetime: new Date(r.timeMs).toISOString(), title: time(r.timeMs) }, clock(r.timeMs)),
            h('span', { class: 'badge', 'data-kind': /timeout|interval/.test(r.cause) ? 'warn' : 'plain' }, r.cause),
            h('small', {}, `epoch ${r.epoch}`)),
        h('p', {}, withShortNames(r.detail)),
        r.partitions.length > 0 && h('ul', {},
            r.partitions.slice(0, MOVES_SHOWN).map((move) => h('li', {}, h('code', {}, `${move.topic}-${move.partition}`),
                withShortNames(` ${move.fromName ?? 'nobody'} → ${move.toName ?? 'nobody'}`))),
            r.partitions.length > MOVES_SHOWN && h('li', {}, `and ${r.partitions.length - MOVES_SHOWN} more`)));
}
