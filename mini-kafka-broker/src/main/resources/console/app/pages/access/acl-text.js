// @ts-check
import { writtenName } from '../../user-names.js';

/**
 * ACLs in words.
 *
 * @typedef {import('../access.js').Acl} Acl
 */

export const ANY = '*';

/** The operations whose names do not fit before a resource. */
const VERBS = new Map([
    ['ALL', 'do everything with'],
    ['DESCRIBE_CONFIGS', 'describe the configs of'],
    ['ALTER_CONFIGS', 'alter the configs of'],
    ['IDEMPOTENT_WRITE', 'write idempotently to'],
    ['CLUSTER_ACTION', 'act as a broker of'],
]);

/** @param {Acl} acl */
export function who({ principal }) {
    return principal === 'User:*' ? 'everybody' : writtenName(principal);
}

/** @param {Acl} acl such as `read topic orders` */
export function what({ operation, type, pattern, name }) {
    const resource = type === 'CLUSTER' ? 'the cluster'
        : name === ANY && pattern === 'LITERAL' ? `every ${words(type)}`
        : pattern === 'PREFIXED' ? `every ${words(type)} that begins with ${name}`
        : name.includes(ANY) ? `the ${words(type)} named ${name}`
        : `${words(type)} ${name}`;
    if (operation === 'CREATE' && type === 'CLUSTER') return 'create topics in the cluster';
    return `${VERBS.get(operation) ?? words(operation)} ${resource}`;
}

/** @param {string} constant */
export function words(constant) {
    return constant.toLowerCase().replaceAll('_', ' ');
}

/** @param {Acl} acl */
export function sentence(acl) {
    return `${who(acl)} ${acl.permission === 'DENY' ? 'must not' : 'may'} ${what(acl)}`;
}
