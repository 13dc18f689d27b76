// @ts-check
import { AwayError, BrokerError, isUncertain } from '../api.js';
import { h } from '../dom.js';

/** By code: nothing has failed, but this user does not get it, or nobody does now. */
const NO_ERRORS = new Map([
    ...[29, 30, 31, 53].map((code) => /** @type {[number, string]} */ ([code, 'This is not for you.'])),
    [54, 'There is none.'],
    [68, 'Stop its members first.'],
]);

/**
 * A failure, shown where it happened and in the broker's words. Its code is only in the tooltip.
 *
 * @param {Error} error
 */
export function errorBox(error) {
    if (isUncertain(error)) {
        return h('div', { class: 'error unknown', role: 'alert' }, h('strong', {}, 'The outcome is unknown.'), ' ',
            `The change may have been made, or may still be made: ${error.message}`);
    }
    if (error instanceof BrokerError && NO_ERRORS.has(error.code)) {
        return h('div', { class: 'error refused', role: 'status' },
            h('strong', {}, /** @type {string} */ (NO_ERRORS.get(error.code))), ' ', error.message);
    }
    const title = error instanceof BrokerError && error.code !== undefined ? `${error.error || 'Error'} (${error.code})` : null;
    const text = error instanceof AwayError ? 'The broker does not answer.' : error.message;
    return h('div', { class: 'error', role: 'alert', title }, h('strong', {}, 'Failed:'), ' ', text);
}
