// @ts-check
import { nameOf } from '../../session.js';

/**
 * ACLs in words.
 *
 * @typedef {import('../access.js').Acl} Acl
 */

export const ANY = '*';

/** @param {Acl} acl */
export function who({ principal }) {
    return principal === 'User:*' ? 'everybody' : nameOf(principal);
}

/** @param {Acl} acl such as `read topic orders` */
export function what({ operation, type, pattern, name }) {
    const resource = type === 'CLUSTER' ? 'the cluster'
        : name === ANY && pattern === 'LITERAL' ? `every ${words(type)}`
        : pattern === 'PREFIXED' ? `every ${words(type)} ${name}…`
        : `${words(type)} ${name}`;
    return operation === 'ALL' ? `do everything with ${resource}` : `${words(operation)} ${resource}`;
}

/** @param {string} constant */
export function words(constant) {
    return constant.toLowerCase().replaceAll('_', ' ');
}

/** @param {Acl} acl */
export function sentence(acl) {
    return `${who(acl)} ${acl.permission === 'DENY' ? 'must not' : 'may'} ${what(acl)}`;
}
