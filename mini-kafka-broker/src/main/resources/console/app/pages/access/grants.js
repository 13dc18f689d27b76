// @ts-check
import { call } from '../../api.js';
import { fill, h } from '../../dom.js';

/** @typedef {import('../access.js').Acl} Acl */

/** A list of all that an ACL allows, in the broker's words. */
export function grantsList() {
    const root = h('div', { class: 'grants', hidden: true });
    let shown = '';
    return {
        root,
        /** @param {Acl} acl only its resource, operation and permission matter */
        show: async ({ type, pattern, name, operation, permission }) => {
            // Of a topic's name, only the beginning matters, which says whether it is an internal one.
            const acl = { type, pattern, name: type === 'CLUSTER' ? name : name.slice(0, 2) || 'x', operation, permission, principal: 'User:*' };
            const key = JSON.stringify(acl);
            if (key === shown) return;
            shown = key;
            /** @type {string[]} */
            const grants = permission === 'DENY' ? [] : await call('checkAccessChange', { createAcls: [acl] }).then(
                (result) => result.grants ?? [], (e) => [`do things that cannot be listed now: ${e.message}`]);
            if (key !== shown) return;
            root.hidden = grants.length === 0;
            fill(root, 'This lets the user:', h('ul', {}, grants.map((grant) => h('li', {}, grant))));
        },
    };
}
