// @ts-check
import { nameMistake, resourceOf } from '../../acl-names.js';
import { call } from '../../api.js';
import { field, select } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { fill, h } from '../../dom.js';
import { nameOf } from '../../session.js';
import { isGroup, principalOf, userMistake } from '../../user-names.js';
import { ANY, sentence, words } from './acl-text.js';
import { grantsList } from './grants.js';
import { refuseLockout } from './lockout.js';

/**
 * @typedef {import('../access.js').Acl} Acl
 * @typedef {{name: string, admin?: boolean}} KnownUser
 */

const PLAIN = { type: 'text', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };

/** @type {Record<string, string[]>} those that have an effect, by the type of resource */
const OPERATIONS = {
    TOPIC: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
    GROUP: ['READ', 'DELETE', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
    TRANSACTIONAL_ID: ['WRITE', 'DESCRIBE', 'ALL'],
    CLUSTER: ['DESCRIBE', 'ALTER', 'CREATE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'IDEMPOTENT_WRITE', 'CLUSTER_ACTION', 'ALL'],
};

/**
 * Adds an ACL, as `acls add` does. The dialog says in words what the ACL will mean.
 *
 * @param {KnownUser[]} users
 * @param {boolean} hasExternalUsers whether certificates or an identity provider can name others
 * @param {() => void} done
 */
export function addAclDialog(users, hasExternalUsers, done) {
    const user = h('input', { ...PLAIN, name: 'user', list: 'known-users', required: true, autofocus: true });
    const permission = select([['ALLOW', 'may'], ['DENY', 'must not']], { name: 'permission' });
    const type = select(Object.keys(OPERATIONS).map((each) => [each, words(each)]), { name: 'type', onchange: showType });
    const operation = select([], { name: 'operation' });
    const name = h('input', { ...PLAIN, name: 'name', required: true });
    const host = h('input', { ...PLAIN, name: 'host', placeholder: 'everywhere' });
    const effect = h('div', { id: 'effect', class: 'stack', hidden: true });
    const grants = grantsList();
    const { dialog } = formDialog({
        title: 'Add an ACL',
        fields: [
            h('div', { class: 'side-by-side' },
                field('User', user, '* means everybody, and Group:NAME a group of users.'), field('From the IP address', host),
                field('Resource', type), field('Name', name, 'orders* means all that begin with orders.'),
                field('Rule', permission), field('Operation', operation)),
            h('datalist', { id: 'known-users' }, users.map((each) => h('option', { value: each.name }))),
            effect,
            grants.root,
        ],
        submit: 'Add',
        calls: () => ({ method: 'createAcls', params: { acls: [chosen()] } }),
        dangers: async ({ params }) => {
            const [ofUser, ofName] = [userMistake(params.acls[0].principal, users), await nameMistake(params.acls[0])];
            return [
                ...ofUser ? [`${ofUser} Accept this only for a user or group with exactly this name.`] : [],
                ...ofName ? [`${ofName} Accept this only for a schema subject that does not exist yet.`] : [],
                ...await refuseLockout({ createAcls: params.acls }),
            ];
        },
        run: async ({ method, params }) => {
            await call(method, params);
            notify(`${sentence(params.acls[0])} now.`);
            done();
        },
    });
    for (const event of ['input', 'change']) dialog.addEventListener(event, showEffect);
    showType();

    /** @returns {Acl} */
    function chosen() {
        return {
            ...resourceOf(type.value, name.disabled ? 'kafka-cluster' : name.value.trim()),
            principal: principalOf(user.value.trim()), host: host.value.trim() || ANY, operation: operation.value, permission: permission.value,
        };
    }

    function showType() {
        name.disabled = type.value === 'CLUSTER';
        fill(operation, OPERATIONS[type.value].map((value) => h('option', { value, selected: value === operation.value }, words(value))));
    }

    function showEffect() {
        const acl = chosen();
        effect.hidden = nameOf(acl.principal) === '' || acl.name === '';
        fill(effect, h('strong', {}, `${sentence(acl)}, from ${acl.host === ANY ? 'everywhere' : acl.host}.`),
            warningsOf(acl, users, hasExternalUsers).map((warning) => h('p', { class: 'hint' }, warning)));
        grants.show(acl);
    }
}

/**
 * @param {Acl} acl
 * @param {KnownUser[]} users
 * @param {boolean} hasExternalUsers
 */
function warningsOf({ principal, pattern, name }, users, hasExternalUsers) {
    const who = nameOf(principal);
    const user = users.find((each) => `User:${each.name}` === principal);
    const isUnknown = !user && !isGroup(principal) && who !== ANY && who !== 'ANONYMOUS' && users.length > 0;
    const unknown = hasExternalUsers ? `${who} has no password here, and has to log in with a certificate or through the identity provider.`
        : `There is no user ${who}.`;
    return [
        userMistake(principal, users) || (isUnknown && unknown),
        isGroup(principal) && !hasExternalUsers && 'Only an identity provider can give users groups, and this broker has none.',
        user?.admin && `${who} is an administrator, so ACLs have no effect.`,
        /[*,]/.test(name) && !(name === ANY && pattern === 'LITERAL') && `${name} is no pattern or list: its * or comma matches only itself.`,
    ].filter(Boolean);
}
