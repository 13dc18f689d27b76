// @ts-check
import { AwayError, call } from './api.js';

/**
 * What a change would destroy, in the broker's words. If the broker cannot tell, the user has to accept that instead.
 *
 * @param {object} change the params of `checkLoss`
 * @returns {Promise<string[]>} empty if the change is harmless
 */
export async function lossesOf(change) {
    try {
        /** @type {{losses: {type: string, name: string, effects: string[], caution?: string}[]}} */
        const { losses } = await call('checkLoss', change);
        return losses.flatMap(({ type, name, effects: [first, ...others], caution }) => [`${type} ${name}: ${first}`, ...others, ...caution ? [caution] : []]);
    } catch (e) {
        if (e instanceof AwayError) throw e;
        return [`it is not known what this change deletes: ${/** @type {Error} */ (e).message}`];
    }
}
