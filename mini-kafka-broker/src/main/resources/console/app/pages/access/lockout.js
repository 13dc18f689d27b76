// @ts-check
import { call } from '../../api.js';

/**
 * Throws if the broker says that a change would lock out the user of this page, or grant something to a removed user.
 *
 * @param {object} change the params of `checkAccessChange`
 * @returns {Promise<string[]>} the lesser risks, and the connected users who lose access
 */
export async function refuseLockout(change) {
    /** @type {{risks: {kind: string, lockout: boolean, message: string}[], effects?: string[]}} */
    const { risks, effects = [] } = await call('checkAccessChange', change);
    const lockout = risks.find((risk) => risk.lockout);
    if (lockout?.kind === 'ownUser') throw new Error(`This is not possible, because ${lockout.message}. Add another administrator first.`);
    if (lockout) {
        const remedy = lockout.kind === 'removedUser' ? 'Add the user first' : 'An administrator can make this change';
        throw new Error(`Nothing was changed, because ${lockout.message}. ${remedy}.`);
    }
    return [...risks.map((risk) => risk.message), ...effects];
}
