// @ts-check
import { fill, h } from '../dom.js';

/** The broker's sentences about what a result of `describeFlow` or `describeThroughput` lacks. */
export function missingNotes() {
    /** @type {HTMLElement} */
    const root = h('div', { class: 'flow-missing', role: 'status' });
    let shown = '';
    return {
        root,
        /** @param {string[]} sentences */
        update(sentences) {
            if (sentences.join() === shown) return; // a screen reader would repeat them
            shown = sentences.join();
            fill(root, sentences.map((text) => h('p', { class: 'hint' }, `${text[0].toUpperCase()}${text.slice(1)}.`)));
        },
    };
}
