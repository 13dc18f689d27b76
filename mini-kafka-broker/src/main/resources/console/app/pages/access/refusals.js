// @ts-check
import { checkName } from '../../acl-names.js';
import { AwayError, call } from '../../api.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { table } from '../../components/table.js';
import { h, setText } from '../../dom.js';
import { clock } from '../../format.js';
import { ANY, sentence, what, who, words } from './acl-text.js';
import { keyOf } from './acls.js';
import { grantsList } from './grants.js';
import { refuseLockout } from './lockout.js';
import { rowButton } from './row-button.js';

/**
 * What the brokers have refused lately, which can be allowed here.
 *
 * @typedef {import('../access.js').Acl} Acl
 * @typedef {{timestampMs: number, host: string, missing: Acl, allowed?: boolean, groups?: string[], methods?: string[]}} Refusal
 *   `missing` would have allowed it
 * @typedef {import('../access.js').User} User
 */

/**
 * @param {() => User[]} users the stored ones, as the page shows them
 * @param {() => void} done
 */
export function refusalsTable(users, done) {
    /** @type {Map<string, Refusal>} the latest of each */
    let latest = new Map();
    /** @type {import('../../components/table.js').Column<Refusal>[]} */
    const columns = [
        { title: 'Last time', text: (r) => clock(r.timestampMs), sort: (r) => r.timestampMs },
        { title: 'Who', text: (r) => who(r.missing), sort: (r) => who(r.missing) },
        { title: 'From', text: (r) => r.host },
        { title: 'Wanted to', wide: true, text: (r) => wanted(r.missing) + tried(r), sort: (r) => wanted(r.missing) },
        {
            title: '', create: (r) => [
                rowButton('Allow this', sentence(r.missing), () => allowDialog(latest.get(keyOf(r.missing)) ?? r, users(), done)),
                h('span', { class: 'badge', 'data-kind': 'good' })],
            update: (cell, r) => {
                const [button, badge] = /** @type {HTMLElement[]} */ ([...cell.children]);
                button.hidden = r.allowed === true;
                badge.hidden = !r.allowed;
                setText(badge, r.allowed ? 'allowed now' : '');
            },
        },
    ];
    const rows = table({
        caption: 'What was refused lately', columns, key: (r) => keyOf(r.missing), empty: 'Nothing was refused since the last start.', cards: true,
    });
    const unknown = h('p', { class: 'note', hidden: true });
    return {
        root: h('div', {}, unknown, rows.root),
        /**
         * Each broker knows only its own refusals.
         *
         * @param {Refusal[]} own those of the console's broker
         * @param {AbortSignal} signal
         */
        update: async (own, signal) => {
            const [{ brokerId }, { brokers }] = await Promise.all([call('apiVersions', {}, signal), call('metadata', { topics: [] }, signal)]);
            /** @type {number[]} */
            const silent = [];
            const others = await Promise.all(brokers.filter((/** @type {{id: number}} */ b) => b.id !== brokerId)
                .map((/** @type {{id: number}} */ { id }) => call('describeRefusals', {}, signal, String(id)).then((result) => result.refusals, (e) => {
                    if (e instanceof AwayError) throw e;
                    silent.push(id);
                    return [];
                })));
            /** @type {Refusal[]} */
            const all = [...own, ...others.flat()].sort((a, b) => a.timestampMs - b.timestampMs);
            latest = new Map(all.map((r) => [keyOf(r.missing), r]));
            rows.update([...latest.values()].sort((a, b) => b.timestampMs - a.timestampMs));
            unknown.hidden = silent.length === 0;
            setText(unknown, unknown.hidden ? '' : `The refusals of broker ${silent.join(', ')} are missing: there is no answer.`);
        },
    };
}

/**
 * In a request, `*` is a name like any other.
 *
 * @param {Acl} missing
 */
function wanted(missing) {
    const text = what(missing);
    return missing.name === ANY ? text.replace(`every ${words(missing.type)}`, `the ${words(missing.type)} named *`) : text;
}

/** @param {Acl} deny */
function overrides(deny) {
    return `the ACL “${sentence(deny)}” overrides all that allow. Remove that one first.`;
}

/** @param {Refusal} refusal */
function tried({ methods }) {
    return methods ? ` (for ${methods.join(', ')})` : '';
}

/**
 * @param {Refusal} refusal
 * @param {User[]} users
 * @param {() => void} done
 */
function allowDialog({ missing: acl, host, groups = [] }, users, done) {
    const { principal, operation, type, name } = acl;
    const among = (/** @type {User[]} */ all) => all.find((user) => `User:${user.name}` === principal);
    const user = among(users);
    const grants = grantsList();
    grants.show(acl);
    /** @returns {Promise<{allowed: boolean, reason: string, acl?: Acl}>} */
    const explain = () => call('explainAccess', { principal, host, operation, type, name, groups });
    const denied = h('p', { id: 'denied', class: 'hint', role: 'status', hidden: true });
    explain().then((now) => {
        if (now.allowed || !now.acl) return;
        denied.hidden = false;
        setText(denied, `This cannot be allowed, because ${overrides(now.acl)}`);
    }, () => {}); // submitting asks again, and shows a failure
    const wider = name === ANY ? [`The request named only the ${words(type)} *, but an ACL with this name applies to every ${words(type)}.`] : [];
    formDialog({
        title: 'Allow this',
        fields: [h('p', {}, h('strong', {}, who(acl)), ` may ${what(acl)}, from everywhere.`), denied, grants.root],
        submit: 'Allow',
        calls: () => ({ method: 'createAcls', params: { acls: [acl] } }),
        dangers: async () => {
            if (user && among((await call('describeUsers')).users)?.passwordChangedMs !== user.passwordChangedMs) {
                throw new Error(`Nothing was changed, because ${user.name} was removed or has a new password. Close this, and look at the list again.`);
            }
            await checkName(acl);
            return [...wider, ...await refuseLockout({ createAcls: [acl] })];
        },
        run: async ({ method, params }) => {
            const before = await explain();
            if (!before.allowed && before.acl) {
                throw new Error(`Nothing was changed, because ${overrides(before.acl)}`);
            }
            await call(method, params);
            done();
            const after = await explain();
            if (!after.allowed) throw new Error(`The ACL is added, but the request is still refused: ${after.reason}.`);
            notify(`${sentence(acl)} now.`);
        },
    });
}
