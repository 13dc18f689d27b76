// @ts-check
import { nameOf } from './session.js';

/** User names as people write them, by the rules of the class `UserNames`. */

/** @type {[RegExp, string][]} */
const MISTAKES = [
    [/^$/, 'the name is empty'],
    [/^User:/, 'User: is a part of the name itself'],
    [/^Group:/, 'only ACLs and super.users can name a group, as Group:NAME'],
    [/^(user|group):[^:/]*$|^group:\//i, 'only User: or Group: with this spelling may stand before a name'],
    [/[,;\s](User|Group):/, 'a name is no list of users'],
    [/.\*|\*./, 'a * within a name is no wildcard'],
    [/^\s|\s$/, 'the name begins or ends with a space'],
    [/^[A-Z]+( =|=.*[^\\], [A-Z]+=)/, 'the broker writes a certificate\'s subject without spaces between its parts'],
];

/** @type {[RegExp, string][]} */
const GROUP_MISTAKES = [
    [/^Group:$/, 'the name is empty'],
    [/\*/, 'a * in the name of a group is no wildcard'],
    [/[,;\s](User|Group):/, 'a name is no list of groups'],
    [/^Group:\s|\s$/, 'the name begins or ends with a space'],
];

/** @param {string} principal */
export function isGroup(principal) {
    return principal.startsWith('Group:');
}

/** @param {string} text a user as `ann` or `User:ann`, or a group of users as `Group:payments` */
export function principalOf(text) {
    return isGroup(text) ? text : `User:${nameOf(text)}`;
}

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
    if (isGroup(principal)) {
        const mistake = GROUP_MISTAKES.find(([form]) => form.test(principal))?.[1];
        return mistake ? `"${principal}" may match no group, because ${mistake}.` : '';
    }
    const name = nameOf(principal);
    const reason = MISTAKES.find(([form]) => form.test(name))?.[1];
    return reason && !users.some((user) => user.name === name) ? `"${writtenName(principal)}" matches no known user, because ${reason}.` : '';
}
