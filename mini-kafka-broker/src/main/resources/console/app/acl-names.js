// @ts-check
import { call } from './api.js';

/**
 * Finds ACLs whose resource name matches nothing, by the rules of the command line's class `AclNames`.
 *
 * @typedef {import('./pages/access.js').Acl} Acl
 */

const TOPIC = /^[\w.-]{1,249}$/;
const IMPORT_PATH = /^[\w.:-]*\/[\w.:/-]*$/;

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
    if (acl.operation === 'READ' && acl.permission === 'DENY') return 'matches no topic'; // and no subject needs READ
    const deniesAll = acl.operation === 'ALL' && acl.permission === 'DENY';
    return IMPORT_PATH.test(acl.name) && !deniesAll ? '' : 'only for a schema subject';
}

/**
 * Throws if a topic ACL applies to no possible topic, no import path and no existing schema subject.
 *
 * @param {Acl} acl allows an operation on a literal name
 */
export async function checkName(acl) {
    if (!nameWarning(acl) || await namesSubject(acl.name)) return;
    throw new Error(`The name "${acl.name}" can match no topic; allowed: 1 to 249 of the characters a-z, A-Z, 0-9, '.', '_' and '-'. `
        + 'For a schema subject that does not exist yet, use mini-kafka acls add --force.');
}

/** @param {string} name */
async function namesSubject(name) {
    /** @type {{topics: {name: string}[]}} */
    const { topics } = await call('metadata', {});
    // A request to an unused registry would create its topic in a cluster.
    if (!topics.some((topic) => topic.name === '__schemas')) return false;
    /** @type {{versions: {subject: string}[]}} */
    const { versions } = await call('listSchemas', { latestOnly: true, deleted: true });
    return versions.some(({ subject }) => subject.replace(/-(key|value)$/, '') === name);
}
