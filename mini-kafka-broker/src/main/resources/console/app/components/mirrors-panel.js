// @ts-check
import { fill, h } from '../dom.js';
import { counted } from '../format.js';
import { poll } from '../poll.js';
import { onSamples, samples } from '../samples.js';
import { DESCRIBE, describe, errorsOf, mirrorBadge, mirrorLink, remark, warningRemarks } from './mirrors.js';
import { panel } from './panel.js';

/** @typedef {import('./mirrors.js').Mirror} Mirror */

const MOST_REMARKS = 3;

/**
 * For the overview: the mirrors that are not promoted, with their errors and warnings. It is hidden while there are none.
 *
 * @param {AbortSignal} signal
 * @param {(troubled: number) => void} onTrouble is told how many mirrors have errors or warnings
 */
export function mirrorsPanel(signal, onTrouble) {
    const list = h('div', {});
    const { root, fail, works } = panel('Mirrors', { id: 'mirrors', calls: () => DESCRIBE }, list);
    root.hidden = true;
    let shown = '';
    let asks = false;
    const again = poll(async () => {
        if (!mayDescribe()) return;
        asks = true;
        const mirrors = (await describe(signal)).filter((mirror) => mirror.state !== 'PROMOTED');
        works();
        root.hidden = mirrors.length === 0;
        onTrouble(mirrors.filter((mirror) => remarksOf(mirror).length > 0).length);
        const entries = mirrors.map(entry);
        const text = entries.map((each) => each.textContent).join();
        if (text !== shown) fill(list, entries); // otherwise the focus and a selection stay
        shown = text;
    }, { everyMs: 3000, signal, onError: fail });
    onSamples(signal, () => asks || again());
    return root;
}

/** The sizes of the disks need the same permission. Each refusal would be a line in the broker's audit log. */
function mayDescribe() {
    return samples.last !== null && samples.last.totalBytes >= 0;
}

/** @param {Mirror} mirror */
function remarksOf(mirror) {
    return [...errorsOf(mirror).map((text) => remark('bad', 'error', text)), ...warningRemarks(mirror)];
}

/**
 * @param {Mirror} mirror
 * @returns {HTMLElement}
 */
function entry(mirror) {
    const [text, kind] = mirrorBadge(mirror);
    const remarks = remarksOf(mirror);
    return h('div', { class: 'mirror', 'data-key': mirror.name },
        h('p', {}, mirrorLink(mirror), ' ', h('span', { class: 'badge', 'data-kind': kind }, text), ' ',
            h('small', {}, `${counted(mirror.topics?.length ?? 0, 'topic')} from ${mirror.source}`)),
        remarks.slice(0, MOST_REMARKS),
        remarks.length > MOST_REMARKS && h('p', { class: 'note' }, `… and ${remarks.length - MOST_REMARKS} more.`));
}
