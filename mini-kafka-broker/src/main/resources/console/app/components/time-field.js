// @ts-check
import { readTime } from '../api.js';
import { h, setText } from '../dom.js';
import { time } from '../format.js';

/**
 * A field for a time or an age, in any form that the commands take. Its label shows how the text was read.
 *
 * @param {string} value
 */
export function timeField(value) {
    const label = h('span', {}, 'Time');
    /** @type {HTMLInputElement} */
    const input = h('input', {
        type: 'text', name: 'at', value, placeholder: '2026-01-31 12:00 or 30m', autocomplete: 'off', spellcheck: 'false',
        oninput: () => setText(label, 'Time'),
    });
    return {
        /** @type {HTMLElement} */ root: h('label', { class: 'field' }, label, input),
        text: () => input.value,
        async readMs() {
            const text = input.value;
            const ms = Math.max(0, await readTime(text)); // in a request, -1 means the end of a partition
            if (input.value === text) setText(label, `Time: ${time(ms).slice(0, 19)}`);
            return ms;
        },
    };
}
