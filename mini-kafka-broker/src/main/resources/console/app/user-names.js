// @ts-check
import { nameOf } from './session.js';

/** User names as people write them, by the rules of the class `UserNames`. */

/** @type {[RegExp, string][]} */
const MISTAKES = [
    [/^$/, 'the name is empty'],
    [/^User:/, 'User: is a part of the name itself'],
    [/^Group:/, 'there are no groups of users'],
    [/^(user|group):[^:/]*$/i, 'only User: with this spelling may stand before a name'],
    [/[,;\s]User:/, 'a name is no list of users'],
    [/.\*|\*./, 'a * within a name is no wildcard'],
    [/^\s|\s$/, 'the name begins or ends with a space'],
    [/^[A-Z]+( =|=.*[^\\], [A-Z]+=)/, 'the broker writes a certificate\'s subject without spaces between its parts'],
];

/**
 * The user's name, or the whole principal if the name could be taken for another one.
 *
 * @param {string} principal
 */
export function writtenName(principal) {
    return /^(User:|Group:|$)/.test(nameOf(principal)) ? principal : nameOf(principal);
}

/**
 * Says why a rule for this principal does not apply to the users that it seems to name. Otherwise the result is empty.
 *
 * @param {string} principal
 * @param {{name: string}[]} users those who are known to exist
 */
export function userMistake(principal, users) {
    const name = nameOf(principal);
    const reason = MISTAKES.find(([form]) => form.test(name))?.[1];
    return reason && !users.some((user) => user.name === name) ? `"${writtenName(principal)}" matches no known user, because ${reason}.` : '';
}
