// @ts-check
import { h } from '../../dom.js';
import { counted } from '../../format.js';

/** @typedef {{mark: ' ' | '-' | '+', text: string}} Line */

const CONTEXT = 3;
/** Beyond this many pairs of lines, all between the first and the last change counts as replaced. */
const MOST_PAIRS = 16_000_000;

/**
 * The changed lines, with a few around them.
 *
 * @param {string} before
 * @param {string} after
 */
export function diffView(before, after) {
    const lines = compare(before.split(/\r?\n/), after.split(/\r?\n/));
    const isShown = lines.map((_, i) => lines.slice(Math.max(0, i - CONTEXT), i + CONTEXT + 1).some((line) => line.mark !== ' '));
    const shown = [];
    for (let i = 0; i < lines.length;) {
        if (isShown[i]) {
            const { mark, text } = lines[i++];
            shown.push(h({ ' ': 'span', '-': 'del', '+': 'ins' }[mark], {}, `${mark} ${text}\n`));
        } else {
            const start = i;
            while (i < lines.length && !isShown[i]) i++;
            shown.push(h('i', {}, `… ${counted(i - start, 'equal line')}\n`));
        }
    }
    return h('pre', { class: 'diff', tabindex: '0', role: 'group', 'aria-label': 'Differences' }, shown);
}

/**
 * Longest common subsequence, of what lies between the equal beginning and the equal end.
 *
 * @param {string[]} a
 * @param {string[]} b
 * @returns {Line[]}
 */
function compare(a, b) {
    let start = 0;
    let [endA, endB] = [a.length, b.length];
    while (start < endA && start < endB && a[start] === b[start]) start++;
    while (endA > start && endB > start && a[endA - 1] === b[endB - 1]) [endA, endB] = [endA - 1, endB - 1];
    const width = endB - start + 1;
    const pairs = (endA - start + 1) * width;
    const lengths = new Uint16Array(pairs > MOST_PAIRS ? 0 : pairs);
    const common = (/** @type {number} */ i, /** @type {number} */ j) => lengths[(i - start) * width + j - start] ?? 0;
    for (let i = endA - 1; i >= start && lengths.length > 0; i--) {
        for (let j = endB - 1; j >= start; j--) {
            lengths[(i - start) * width + j - start] = a[i] === b[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
        }
    }
    const equal = (/** @type {string} */ text) => /** @type {Line} */ ({ mark: ' ', text });
    const lines = a.slice(0, start).map(equal);
    for (let i = start, j = start; i < endA || j < endB;) {
        if (i < endA && j < endB && a[i] === b[j]) {
            lines.push(equal(a[i++]));
            j++;
        } else if (j === endB || (i < endA && common(i + 1, j) >= common(i, j + 1))) {
            lines.push({ mark: '-', text: a[i++] });
        } else {
            lines.push({ mark: '+', text: b[j++] });
        }
    }
    return lines.concat(a.slice(endA).map(equal));
}
