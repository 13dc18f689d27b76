// @ts-check
import { h, setText } from '../dom.js';
import { duration } from '../format.js';
import { link } from '../router.js';

/** What the pages about groups share. */

/**
 * @param {any} badge
 * @param {string} state
 */
export function stateBadge(badge, state) {
    setText(badge, state);
    badge.dataset.kind = state === 'stable' ? 'good' : ['reconciling', 'preparing', 'completing'].includes(state) ? 'warn' : 'plain';
}

/** @param {number | null} ms */
export function ageOf(ms) {
    return ms === null ? '–' : ms === 0 ? 'none' : duration(ms);
}

/** @param {string} groupId may be empty, which nobody could see or click */
export function groupName(groupId) {
    return groupId === '' ? '""' : groupId;
}

/** @param {{groupId: string}} group */
export function groupLink({ groupId }) {
    return h('a', { href: link(['groups', groupId]) }, groupName(groupId));
}
