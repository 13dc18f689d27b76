// @ts-check
import { readTime } from '../api.js';
import { h, setText } from '../dom.js';
import { time } from '../format.js';

const INSTANT = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const AGE = /^\s*\d+(ms|s|m|h|d)\s*$/;

/**
 * A field for a time or an age, in any form that the commands take. Its label shows how the text was read.
 *
 * @param {string} value as `shared` returns it
 */
export function timeField(value) {
    const label = h('span', {}, 'Time');
    const linkedMs = INSTANT.test(value) ? Date.parse(value) : NaN;
    /** The text that is known to mean an instant. When clocks go back, the text alone could mean two. */
    let known = Number.isNaN(linkedMs) ? null : { text: time(linkedMs).replace(/(:00)?\.000$/, ''), ms: linkedMs };
    /** @type {HTMLInputElement} */
    const input = h('input', {
        type: 'text', name: 'at', value: known?.text ?? value, placeholder: '2026-01-31 12:00 or 30m', autocomplete: 'off', spellcheck: 'false',
        oninput: () => setText(label, 'Time'),
    });
    return {
        /** @type {HTMLElement} */ root: h('label', { class: 'field' }, label, input),
        /** For an address: an age, or the instant in UTC, which means the same for a reader in another zone. */
        shared: () => known?.text === input.value ? new Date(known.ms).toISOString() : input.value,
        async readMs() {
            const text = input.value;
            const ms = known?.text === text ? known.ms : Math.max(0, await readTime(text)); // in a request, -1 means the end of a partition
            if (!AGE.test(text)) known = { text, ms };
            if (input.value === text) setText(label, `Time: ${time(ms).slice(0, 19)}`);
            return ms;
        },
    };
}
