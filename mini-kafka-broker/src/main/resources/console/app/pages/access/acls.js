// @ts-check
import { call } from '../../api.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { table } from '../../components/table.js';
import { h, setText } from '../../dom.js';
import { ANY, sentence, what, who } from './acl-text.js';
import { refuseLockout } from './lockout.js';
import { rowButton } from './row-button.js';

/** @typedef {import('../access.js').Acl} Acl */

/** @param {Acl} acl */
export function keyOf(acl) {
    return JSON.stringify([acl.principal, acl.host, acl.permission, acl.operation, acl.type, acl.pattern, acl.name]);
}

/**
 * @param {string} empty
 * @param {(acl: Acl) => string} warningOf says why an ACL has no effect
 * @param {() => void} done
 */
export function aclsTable(empty, warningOf, done) {
    /** @type {import('../../components/table.js').Column<Acl>[]} */
    const columns = [
        { title: 'Who', text: who, sort: who },
        { title: 'From', text: (a) => a.host === ANY ? 'everywhere' : a.host, sort: (a) => a.host },
        {
            title: 'Rule', create: () => h('span', { class: 'badge' }),
            update: (cell, a) => {
                const badge = /** @type {HTMLElement} */ (cell.firstElementChild);
                const warning = warningOf(a);
                const rule = a.permission === 'DENY' ? 'must not' : 'may';
                setText(badge, warning ? `${rule} (${warning})` : rule);
                badge.dataset.kind = warning ? 'warn' : a.permission === 'DENY' ? 'bad' : 'good';
            },
        },
        { title: 'What', wide: true, text: what, sort: what },
        { title: '', create: (a) => rowButton('Remove', sentence(a), () => removeDialog(a, done)) },
    ];
    return table({ caption: 'ACLs', columns, key: keyOf, filter: 'Find an ACL', empty, cards: true });
}

/**
 * @param {Acl} acl
 * @param {() => void} done
 */
function removeDialog(acl, done) {
    formDialog({
        title: 'Remove an ACL',
        fields: h('p', {}, `“${sentence(acl)}” will not count any more.`),
        submit: 'Remove',
        danger: true,
        calls: () => ({ method: 'deleteAcls', params: { filters: [acl] } }),
        dangers: () => refuseLockout({ deleteAcls: [acl] }),
        run: async ({ method, params }) => {
            await call(method, params);
            notify('The ACL is removed.');
            done();
        },
    });
}
