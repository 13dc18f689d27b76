// @ts-check
import { checkName, resourceOf } from '../../acl-names.js';
import { BrokerError, call } from '../../api.js';
import { field } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { h } from '../../dom.js';
import { nameOf } from '../../session.js';
import { sentence } from './acl-text.js';
import { showSecret } from './secret.js';

const PLAIN = { type: 'text', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };

/**
 * Adds a user with their first permissions, as `users add` does.
 *
 * @param {string[]} configured the names of the users in the broker's configuration
 * @param {(name: string) => import('../access.js').Acl[]} allowedTo the ACLs that allow a name something
 * @param {() => void} done
 */
export function addUserDialog(configured, allowedTo, done) {
    const name = h('input', { ...PLAIN, name: 'name', required: true, autofocus: true });
    const password = h('input', { type: 'password', name: 'password', autocomplete: 'new-password' });
    const admin = h('input', { type: 'checkbox', name: 'admin' });
    const [read, write, groups] = ['read', 'write', 'groups'].map((list) => h('input', { ...PLAIN, name: list }));
    const grants = h('div', { class: 'stack' },
        field('May read the topics', read, 'Names between commas. orders* means all that begin with orders, and * also the internal topics.'),
        field('May create and write to the topics', write, 'This includes adding their schemas.'),
        field('May consume in the groups and queues', groups, 'This includes moving their offsets, which can skip or purge records.'));
    const namesake = h('p', { class: 'hint', hidden: true },
        'This user also has a password in the configuration of a listener, which overrides the new one there.');
    const namesIn = (/** @type {HTMLInputElement} */ input) => admin.checked ? [] : input.value.split(',').map((each) => each.trim()).filter(Boolean);
    const request = (/** @type {string} */ secret) => ({
        method: 'createUser',
        params: {
            name: nameOf(name.value.trim()), admin: admin.checked, read: namesIn(read), write: namesIn(write), groups: namesIn(groups),
            password: secret || undefined,
        },
    });
    const { dialog } = formDialog({
        title: 'Add a user',
        fields: [
            field('Name', name), namesake, field('Password', password, 'If you leave it empty, the broker generates one.'),
            h('label', { class: 'check' }, admin, 'Administrator, who may do everything'), grants,
        ],
        submit: 'Add',
        calls: () => request(password.value),
        shown: async () => [request(password.value && 'PASSWORD')],
        dangers: async ({ params }) => [
            ...params.admin ? [`${params.name} may then do everything, and so change users and ACLs.`] : [],
            ...allowedTo(params.name).map((acl) => `An ACL has this name already: ${sentence(acl)}.`),
        ],
        run: async ({ method, params }) => {
            for (const topic of [...params.read, ...params.write]) {
                await checkName({ ...resourceOf('TOPIC', topic), principal: `User:${params.name}`, host: '*', operation: 'READ', permission: 'ALLOW' });
            }
            const result = await call(method, params).catch((e) => {
                if (!(e instanceof BrokerError) || e.error !== 'DUPLICATE_RESOURCE') throw e;
                throw new Error(`The user ${params.name} already exists. Choose another name, or give that user a new password.`, { cause: e });
            });
            notify(`User ${params.name} is added.`);
            done();
            if (result.password) await showSecret(dialog, `the password of ${params.name}`, result.password);
        },
    });
    dialog.addEventListener('input', () => {
        grants.hidden = admin.checked;
        namesake.hidden = !configured.includes(nameOf(name.value.trim()));
    });
}
