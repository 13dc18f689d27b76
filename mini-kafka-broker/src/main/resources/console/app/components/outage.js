// @ts-check
import { setText } from '../dom.js';
import { onSamples } from '../samples.js';

/**
 * Says above all pages what is down, and therefore missing from them.
 *
 * @param {HTMLElement} root
 */
export function outageNote(root) {
    const show = (/** @type {import('../outages.js').Outage[]} */ outages) => {
        root.hidden = outages.length === 0;
        root.dataset.kind = outages[0]?.kind;
        setText(root, outages.map((outage) => outage.text).join(' '));
    };
    onSamples(new AbortController().signal, (sample) => show(sample.outages),
        (error) => show([{ kind: 'bad', text: `The state of the cluster cannot be read, so the pages may be out of date: ${error.message}` }]));
}
