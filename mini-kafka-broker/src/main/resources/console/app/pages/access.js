// @ts-check
import { nameWarning } from '../acl-names.js';
import { BrokerError, call } from '../api.js';
import { errorBox } from '../components/errors.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { fill, h, setText } from '../dom.js';
import { count, time } from '../format.js';
import { may, offer } from '../permissions.js';
import { poll } from '../poll.js';
import { nameOf } from '../session.js';
import { userMistake } from '../user-names.js';
import { aclsTable } from './access/acls.js';
import { addAclDialog } from './access/add-acl.js';
import { addUserDialog } from './access/add-user.js';
import { quotaDialog, quotasTable } from './access/quotas.js';
import { refusalsTable } from './access/refusals.js';
import { tokensTable, userActions } from './access/users.js';

/**
 * Who may do what: the users, tokens, ACLs and quotas, and what was refused lately, which can be allowed here.
 *
 * @typedef {{type: string, pattern: string, name: string, principal: string, host: string, operation: string,
 *   permission: string}} Acl
 * @typedef {{name: string, admin: boolean, passwordChangedMs: number, credentials: {mechanism: string}[],
 *   tokens: {id: string, createdMs: number, expiresMs: number}[]}} User
 */

const EVERY_MS = 3000;
const SECURITY_DISABLED = 54;

/** @type {import('../router.js').Page} */
export function accessPage({ root, signal, title }) {
    title('Access');
    /** @type {Acl[]} */
    let stored = [];
    const aclsOf = (/** @type {string} */ name) => stored.filter((acl) => acl.principal === `User:${name}`);
    const allowedTo = (/** @type {string} */ name) => aclsOf(name).filter((acl) => acl.permission === 'ALLOW');
    const refusals = refusalsTable(() => all.users, () => again());
    const users = table({
        caption: 'Users',
        columns: [
            { title: 'User', wide: true, text: (u) => u.name, sort: (u) => u.name },
            {
                title: 'Rights', create: () => h('span', { class: 'badge' }),
                update: (cell, u) => {
                    const badge = /** @type {HTMLElement} */ (cell.firstElementChild);
                    setText(badge, u.admin ? 'everything' : 'by ACLs');
                    badge.dataset.kind = u.admin ? 'set' : 'plain';
                },
            },
            { title: 'Password since', text: (u) => time(u.passwordChangedMs).slice(0, 16), sort: (u) => u.passwordChangedMs },
            { title: 'Tokens', numeric: true, text: (u) => count(u.tokens.length), sort: (u) => u.tokens.length },
            { title: '', create: (u) => userActions(() => all.users.find((each) => each.name === u.name) ?? u, aclsOf, () => again()) },
        ],
        key: (u) => u.name,
        empty: 'There are no users.',
        filter: 'Find a user',
        cards: true,
    });
    const configured = table({
        caption: 'Users from the configuration',
        columns: [
            { title: 'User from the configuration', wide: true, text: (u) => u.name, sort: (u) => u.name },
            { title: 'Listeners', text: (u) => u.listeners.join(', ') },
        ],
        key: (u) => u.name,
        empty: 'The configuration has no users.',
        cards: true,
    });
    const configuredPart = h('div', { id: 'configured-users' }, configured.root);
    const acls = aclsTable('There are no ACLs: only administrators may do anything.', (acl) => warningOf(acl), () => again());
    const tokens = tokensTable(() => again());
    const tokensPart = h('div', { id: 'tokens' }, h('h3', {}, 'Tokens'), tokens.root);
    const quotas = quotasTable(() => again());
    const addQuota = h('button', { type: 'button', id: 'add-quota', onclick: () => quotaDialog(() => again()) }, 'Add a quota');
    /** @type {{users: User[], configuredUsers: {name: string}[], hasExternalUsers?: boolean}} */
    let all = { users: [], configuredUsers: [] };
    const knownUsers = () => [...all.users, ...all.configuredUsers];
    const isLeftOver = (/** @type {Acl} */ { principal }) => all.users.length > 0 && !all.hasExternalUsers && principal.startsWith('User:')
        && !['*', 'ANONYMOUS', ...knownUsers().map((user) => user.name)].includes(nameOf(principal));
    const warningOf = (/** @type {Acl} */ acl) => nameWarning(acl)
        || (isLeftOver(acl) || userMistake(acl.principal, knownUsers()) ? 'matches no known user' : '');
    const addUser = h('button', {
        type: 'button', id: 'add-user', onclick: () => addUserDialog(all.configuredUsers.map((user) => user.name), allowedTo, () => again()),
    }, 'Add a user');
    const addAcl = h('button', {
        type: 'button', id: 'add-acl', onclick: () => addAclDialog(knownUsers(), all.hasExternalUsers === true, () => again()),
    }, 'Add an ACL');
    const parts = [
        part('Users', 'users', 'describeUsers', h('div', {}, users.root, configuredPart, tokensPart), (result) => {
            all = { configuredUsers: [], ...result };
            users.update(all.users);
            configured.update(all.configuredUsers);
            configuredPart.hidden = !result.configuredUsers;
            tokens.update(all.users.flatMap((user) => user.tokens.map((token) => ({ ...token, user: user.name }))));
            tokensPart.hidden = all.users.every((user) => user.tokens.length === 0);
        }, offer(addUser, 'ALTER', 'cluster')),
        part('ACLs', 'acls', 'describeAcls', acls.root, (result) => {
            stored = result.acls;
            acls.update(result.acls);
        }, offer(addAcl, 'ALTER', 'cluster')),
        part('Refused lately', 'refusals', 'describeRefusals', refusals.root, (result) => refusals.update(result.refusals, signal)),
    ];
    const quotasPart = part('Quotas', 'quotas', 'describeQuotas', quotas.root, (result) => quotas.update(result.quotas),
        offer(addQuota, 'ALTER_CONFIGS', 'cluster'));
    const content = h('div', { class: 'page' });
    fill(root, heading('Access'), content);
    const again = poll(async () => {
        for (const { update } of parts) await update(signal);
        quotasPart.root.hidden = !await may('DESCRIBE_CONFIGS', 'cluster');
        if (!quotasPart.root.hidden) await quotasPart.update(signal);
        if (!parts[0].root.isConnected) fill(content, [...parts, quotasPart].map((each) => each.root));
    }, { everyMs: EVERY_MS, signal, onError: (e) => fill(content, errorBox(e)) });
}

/**
 * A panel with the result of one method. Says so if the broker has no such thing.
 *
 * @param {string} title
 * @param {string} id
 * @param {string} method
 * @param {HTMLElement} content
 * @param {(result: any) => void | Promise<void>} show
 * @param {HTMLElement} [action]
 */
function part(title, id, method, content, show, action) {
    const actions = h('span', {}, action);
    const { root, works, fail } = panel(title, { calls: () => ({ method, params: {} }), id, actions }, content);
    return {
        root,
        update: async (/** @type {AbortSignal} */ signal) => {
            try {
                await show(await call(method, {}, signal));
                content.hidden = actions.hidden = false;
                works();
            } catch (e) {
                if (!(e instanceof BrokerError) || e.code !== SECURITY_DISABLED) throw e;
                content.hidden = actions.hidden = true;
                fail(e);
            }
        },
    };
}
