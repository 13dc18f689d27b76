// @ts-check
import { call } from '../api.js';
import { h, setText } from '../dom.js';
import { link } from '../router.js';

/**
 * What the pages that show mirrors share.
 *
 * @typedef {import('../pages/mirrors.js').Mirror} Mirror
 * @typedef {import('../pages/mirrors.js').Topic} Topic
 * @typedef {[text: string, kind: string]} Badge
 */

export const DESCRIBE = { method: 'describeMirrors', params: {} };

/** @type {Record<string, string>} */
const KINDS = {
    RUNNING: 'good', COPYING: 'good', PAUSED: 'warn', DELETED_AT_SOURCE: 'warn', STOPPED: 'bad', PROMOTING: 'set', SEALING: 'set',
};

/**
 * @param {AbortSignal} signal
 * @returns {Promise<Mirror[]>}
 */
export async function describe(signal) {
    return (await call(DESCRIBE.method, DESCRIBE.params, signal)).mirrors ?? [];
}

/** @param {{name: string}} mirror */
export function mirrorLink({ name }) {
    return h('a', { href: link(['mirrors', name]) }, name);
}

/**
 * @param {Mirror} mirror
 * @returns {string[]} its own error, and those of its topics; none after the promotion
 */
export function errorsOf({ state, lastError, topics = [] }) {
    if (state === 'PROMOTED') return [];
    const ofTopics = topics.filter((t) => t.lastError && t.lastError !== lastError).map((t) => `${t.name}: ${t.lastError}`);
    return lastError ? [lastError, ...ofTopics] : ofTopics;
}

/**
 * The badge of a mirror is green only while it reaches its source, and has neither errors nor warnings.
 *
 * @param {Mirror} mirror
 * @returns {Badge}
 */
export function mirrorBadge(mirror) {
    const { state, lastError, warnings = [], lastContactMs = -1 } = mirror;
    const [text, kind] = plainBadge(state);
    if (state === 'RUNNING' && lastError) return ['failing', 'bad'];
    if (errorsOf(mirror).length > 0) return [`${text}, with errors`, 'bad'];
    if (state === 'RUNNING' && warnings.length > 0) return [`${text}, with warnings`, 'warn'];
    return state === 'RUNNING' && lastContactMs < 0 ? ['connecting', 'plain'] : [text, kind];
}

/**
 * @param {Topic} topic
 * @returns {Badge}
 */
export function topicBadge({ state, lastError }) {
    return state === 'COPYING' && lastError ? ['failing', 'bad'] : plainBadge(state);
}

/**
 * @param {HTMLElement} element
 * @param {Badge} badge without a text, it is hidden
 */
export function showBadge(element, [text, kind]) {
    setText(element, text);
    element.hidden = text === '';
    element.dataset.kind = kind;
}

/**
 * @param {string} kind
 * @param {string} label
 * @param {string} text
 */
export function remark(kind, label, text) {
    return h('p', { class: 'note' }, h('span', { class: 'badge', 'data-kind': kind }, label), ' ', text);
}

/** @param {Mirror} mirror */
export function warningRemarks({ warnings = [], obstacles = [] }) {
    return warnings.map((text) => obstacles.includes(text) ? remark('bad', 'obstacle', text) : remark('warn', 'warning', text));
}

/**
 * @param {string} state
 * @returns {Badge}
 */
function plainBadge(state) {
    return [state.toLowerCase().replaceAll('_', ' '), KINDS[state] ?? 'plain'];
}
