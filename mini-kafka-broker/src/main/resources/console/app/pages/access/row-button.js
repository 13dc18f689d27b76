// @ts-check
import { h } from '../../dom.js';
import { offer } from '../../permissions.js';

/**
 * A button in a table, for those who may change this in the cluster.
 *
 * @param {string} text
 * @param {string} subject the row in words, for those who do not see it
 * @param {() => void} onclick
 * @param {string} [operation]
 * @returns {HTMLElement}
 */
export function rowButton(text, subject, onclick, operation = 'ALTER') {
    return offer(h('button', { type: 'button', class: 'quiet', 'aria-label': `${text}: ${subject}`, onclick }, text), operation, 'cluster');
}
