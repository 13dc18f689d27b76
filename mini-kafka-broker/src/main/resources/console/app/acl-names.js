// @ts-check
import { call } from './api.js';

/**
 * Finds ACLs whose resource name matches nothing, by the rules of the command line's class `AclNames`.
 *
 * @typedef {import('./pages/access.js').Acl} Acl
 */

const TOPIC = /^[\w.-]{1,249}$/;
const IMPORT_PATH = /^[\w.:-]*\/[\w.:/-]*$/;

/**
 * @param {string} type
 * @param {string} names one name; with `*` at its end, all that begin with it
 */
export function resourceOf(type, names) {
    const isPrefix = names.length > 1 && names.endsWith('*');
    return { type, pattern: isPrefix ? 'PREFIXED' : 'LITERAL', name: isPrefix ? names.slice(0, -1) : names };
}

/**
 * Such an ACL affects no subject, because none needs READ.
 *
 * @param {Acl} acl
 */
function deniesRead(acl) {
    return acl.operation === 'READ' && acl.permission === 'DENY';
}

/** @param {Acl} acl */
function matchesNoTopic({ type, pattern, name }) {
    if (type !== 'TOPIC') return false;
    if (pattern === 'PREFIXED') return !TOPIC.test(name);
    return name !== '*' && (!TOPIC.test(name) || name === '.' || name === '..');
}

/**
 * Says what a topic ACL matches if it applies to no possible topic and no import path. Otherwise the result is empty.
 *
 * @param {Acl} acl
 */
export function nameWarning(acl) {
    if (!matchesNoTopic(acl)) return '';
    if (deniesRead(acl)) return 'matches no topic';
    const deniesAll = acl.operation === 'ALL' && acl.permission === 'DENY';
    return IMPORT_PATH.test(acl.name) && !deniesAll ? '' : 'only for a schema subject';
}

/**
 * Says so if a topic ACL applies to no possible topic, no import path and no existing schema subject. Throws if such an ACL denies reading.
 *
 * @param {Acl} acl
 * @returns {Promise<string>} empty if the name is fine
 */
export async function nameMistake(acl) {
    if (!nameWarning(acl) || (!deniesRead(acl) && await namesSubject(acl))) return '';
    const mistake = `The name "${acl.name}" can match no topic; allowed: 1 to 249 of the characters a-z, A-Z, 0-9, '.', '_' and '-'.`;
    if (deniesRead(acl)) throw new Error(`${mistake} Deny each topic or prefix separately.`);
    return mistake;
}

/** @param {Acl} acl */
export async function checkName(acl) {
    const mistake = await nameMistake(acl);
    if (mistake) throw new Error(`${mistake} For a schema subject that does not exist yet, use Add an ACL.`);
}

/** @param {Acl} acl */
async function namesSubject({ pattern, name }) {
    /** @type {{topics: {name: string}[]}} */
    const { topics } = await call('metadata', {});
    // A request to an unused registry would create its topic in a cluster.
    if (!topics.some((topic) => topic.name === '__schemas')) return false;
    /** @type {{versions: {subject: string}[]}} */
    const { versions } = await call('listSchemas', { latestOnly: true, deleted: true });
    return versions.map(({ subject }) => subject.replace(/-(key|value)$/, ''))
        .some((each) => pattern === 'PREFIXED' ? each.startsWith(name) : each === name);
}
