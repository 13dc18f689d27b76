// @ts-check
import { AwayError, call } from '../../api.js';
import { field } from '../../components/fields.js';
import { confirmByName, formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { table } from '../../components/table.js';
import { h } from '../../dom.js';
import { counted, time } from '../../format.js';
import { currentUser } from '../../session.js';
import { settingValue } from '../../setting-text.js';
import { sentence } from './acl-text.js';
import { refuseLockout } from './lockout.js';
import { rowButton } from './row-button.js';
import { showSecret } from './secret.js';

/**
 * Changes and removes users and their tokens.
 *
 * @typedef {import('../access.js').Acl} Acl
 * @typedef {import('../access.js').User} User
 * @typedef {User['tokens'][number] & {user: string}} Token
 */

/**
 * @param {() => User} user as it is now
 * @param {(name: string) => Acl[]} aclsOf the ACLs that name a user
 * @param {() => void} done
 */
export function userActions(user, aclsOf, done) {
    const { name } = user();
    return h('span', { class: 'row-actions' },
        rowButton('New password', name, () => passwordDialog(name, done)),
        rowButton('New token', name, () => tokenDialog(user(), done)),
        rowButton('Remove', `user ${name}`, () => removeDialog(user(), aclsOf(name), done)));
}

/** @param {() => void} done */
export function tokensTable(done) {
    const day = (/** @type {number} */ ms) => time(ms).slice(0, 16);
    /** @type {import('../../components/table.js').Column<Token>[]} */
    const columns = [
        { title: 'User', wide: true, text: (t) => t.user, sort: (t) => t.user },
        { title: 'Token', text: (t) => t.id },
        { title: 'Created', text: (t) => day(t.createdMs), sort: (t) => t.createdMs },
        { title: 'Expires', text: (t) => t.expiresMs === 0 ? 'never' : day(t.expiresMs), sort: (t) => t.expiresMs || Infinity },
        { title: '', create: (t) => rowButton('Revoke', `token ${t.id}`, () => revokeDialog(t, done)) },
    ];
    return table({ caption: 'Tokens', columns, key: (t) => t.id, empty: 'There are no tokens.', cards: true });
}

/**
 * @param {string} user
 * @param {() => void} done
 */
function passwordDialog(user, done) {
    // The change ends the user's sessions, so the console could not show them a generated password.
    const isOwn = user === currentUser();
    const password = h('input', { type: 'password', name: 'password', autocomplete: 'new-password', required: isOwn, autofocus: true });
    const request = (/** @type {string} */ secret) => ({ method: 'changePassword', params: { user, password: secret || undefined } });
    const { dialog } = formDialog({
        title: `New password for ${user}`,
        fields: [
            h('p', {}, 'Clients with the old password lose their access. Tokens stay valid.'),
            field('Password', password, isOwn ? 'You will have to log in again.' : 'If you leave it empty, the broker generates one.'),
        ],
        submit: 'Change',
        calls: () => request(password.value),
        shown: async () => [request(password.value && 'PASSWORD')],
        run: async ({ method, params }) => {
            const result = await call(method, params);
            notify(`The password of ${user} is changed.`);
            done();
            if (result.password) await showSecret(dialog, `the password of ${user}`, result.password);
        },
    });
}

/**
 * @param {User} owner
 * @param {() => void} done
 */
function tokenDialog({ name: user, admin, tokens }, done) {
    const lifetime = h('input', { type: 'text', name: 'lifetime', placeholder: 'unlimited', autocomplete: 'off', autofocus: true });
    const { dialog } = formDialog({
        title: `New token for ${user}`,
        fields: [
            h('p', {}, `Whoever has the token may do ${admin ? 'everything, and so change users and ACLs' : `all that ${user} may`}.`),
            field('Lifetime', lifetime, 'Such as 12h or 90d.'),
        ],
        submit: 'Create',
        calls: () => {
            const text = lifetime.value.trim();
            if (!/^([1-9]\d{0,5}[smhd])?$/.test(text)) throw new Error(`Lifetime is "${text}"; allowed: a duration such as 12h or 90d, or nothing`);
            return { method: 'createToken', params: { user, lifetimeMs: Number(settingValue('.ms', text)) } };
        },
        dangers: async () => {
            /** @type {{users: User[]}} */
            const { users } = await call('describeUsers');
            return (users.find(({ name }) => name === user)?.tokens ?? []).filter(({ id }) => !tokens.some((known) => known.id === id))
                .map(({ id }) => `${user} has just got the token ${id}, and this creates another one. If nobody has seen its secret, revoke it`);
        },
        run: async ({ method, params }) => {
            const { token } = await call(method, params);
            done();
            await showSecret(dialog, `the new token of ${user}`, token);
        },
    });
}

/**
 * @param {Token} token
 * @param {() => void} done
 */
function revokeDialog({ id, user }, done) {
    formDialog({
        title: 'Revoke a token',
        fields: h('p', {}, `Clients that log in as ${user} with the token ${id} lose their access.`),
        submit: 'Revoke',
        danger: true,
        calls: () => ({ method: 'deleteToken', params: { id } }),
        dangers: () => refuseLockout({ deleteTokens: [id] }),
        run: async ({ method, params }) => {
            await call(method, params);
            notify(`The token ${id} is revoked.`);
            done();
        },
    });
}

/**
 * @param {User} user
 * @param {Acl[]} own those that name the user
 * @param {() => void} done
 */
function removeDialog({ name, tokens, passwordChangedMs }, own, done) {
    const acls = own.filter((acl) => acl.permission === 'ALLOW');
    const denied = own.filter((acl) => acl.permission === 'DENY').map((acl) => `The ACL “${sentence(acl)}” stays.`);
    const keep = h('input', { type: 'checkbox', name: 'keepAcls' });
    const leaving = () => keep.checked ? [] : acls;
    const check = () => refuseLockout({ deleteUsers: [name], deleteAcls: leaving() });
    const risks = () => check().catch((e) => {
        if (e instanceof AwayError) throw e;
        return [e.message];
    });
    confirmByName({
        title: 'Remove a user',
        warning: [
            `This removes the password and ${counted(tokens.length, 'token')} of ${name}, whose clients lose their access.`,
            acls.length > 0 && h('label', { class: 'check' }, keep, 'Keep the ACLs, for a login with a certificate or an identity provider'),
        ],
        dangers: async () => [...leaving().map((acl) => `The ACL “${sentence(acl)}” is removed.`), ...denied, ...await risks()],
        name,
        submit: 'Remove the user',
        call: { method: 'deleteUser', params: { name, get keepAcls() { return keep.checked; }, shown: { passwordChangedMs, acls } } },
        run: async ({ method, params }) => {
            await check();
            await call(method, params);
            notify(`User ${name} is removed.`);
            done();
        },
    });
}
