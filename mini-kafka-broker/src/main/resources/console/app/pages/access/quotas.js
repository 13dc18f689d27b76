// @ts-check
import { call, callForOne } from '../../api.js';
import { field } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { table } from '../../components/table.js';
import { h } from '../../dom.js';
import { bytes } from '../../format.js';
import { nameOf } from '../../session.js';
import { settingValue, shortest } from '../../setting-text.js';
import { userMistake } from '../../user-names.js';
import { rowButton } from './row-button.js';

/** @typedef {{user: string | null, clientId: string | null, values: Record<string, number>}} Quota */

const PLAIN = { type: 'text', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };
const DEFAULT = '<default>';
const RATE = { format: (/** @type {number} */ n) => `${decimal(n) || bytes(n)}/s`, example: 'bytes per second, such as 1.5MB or 512KiB' };
const LIMITS = [
    { name: 'producer_byte_rate', title: 'Writing', ...RATE },
    { name: 'consumer_byte_rate', title: 'Reading', ...RATE },
    { name: 'request_percentage', title: 'Request time', format: (/** @type {number} */ n) => `${n} %`, example: 'a percentage of one thread, such as 50' },
];

/**
 * @param {number} n bytes
 * @returns {string} such as `1.5 MB`; empty unless the number is round in such a unit, and so was probably written in it
 */
function decimal(n) {
    const unit = Object.entries({ GB: 1e9, MB: 1e6, KB: 1e3 }).find(([, size]) => n >= size);
    return unit && n % (unit[1] / 10) === 0 ? `${n / unit[1]} ${unit[0]}` : '';
}

/**
 * Reads a limit as the table shows it, or as a number.
 *
 * @param {string} name
 * @param {string} text
 */
function limitOf(name, text) {
    const isRate = name.endsWith('_rate');
    const [, number, unit] = /^(\d+(?:\.\d+)?) ?([a-zA-Z]+)$/.exec(text.replace(/\/s$/, '')) ?? [];
    if (isRate && unit) return Math.round(Number(number) * Number(settingValue(name, `1${unit}`)));
    return Number(isRate ? text : text.replace(/ ?%$/, ''));
}

/** @param {string} text a user or client id as typed */
function entityName(text) {
    return text === '*' ? DEFAULT : text || null;
}

/**
 * Refuses a group of users.
 *
 * @param {ReturnType<typeof alter>} request
 * @param {Quota} [shown] as the dialog has it
 * @returns {Promise<string[]>} a doubt about a new name, and the limits that the request would replace although they were not shown
 */
async function dangersOf({ params: { changes: [{ user, clientId, set, remove }] } }, shown) {
    if (!shown && user?.startsWith('Group:')) throw new Error(`User is "${user}"; allowed: one user, or * for each user. A group has no quota.`);
    const mistake = shown || user === null ? '' : userMistake(`User:${user}`, []);
    /** @type {{quotas: Quota[]}} */
    const { quotas } = await call('describeQuotas');
    const values = quotas.find((q) => q.user === user && q.clientId === clientId)?.values ?? {};
    const unseen = LIMITS.filter(({ name }) => name in values && values[name] !== shown?.values[name] && (name in set || remove.includes(name)));
    return [
        ...mistake ? [mistake] : [],
        ...unseen.map(({ name, title, format }) => `${title} of ${whose({ user, clientId })} is limited to ${format(values[name])}, which this replaces.`),
    ];
}

/** @param {Pick<Quota, 'user' | 'clientId'>} quota */
function whose({ user, clientId }) {
    return [user !== null && `user ${user}`, clientId !== null && `client id ${clientId}`].filter(Boolean).join(' with ');
}

/** @param {() => void} done */
export function quotasTable(done) {
    const key = (/** @type {Quota} */ q) => JSON.stringify([q.user, q.clientId, q.values]); // its buttons keep the values
    /** @type {import('../../components/table.js').Column<Quota>[]} */
    const columns = [
        { title: 'Who', wide: true, text: whose, sort: whose },
        ...LIMITS.map(({ name, title, format }) => ({
            title, numeric: true, text: (/** @type {Quota} */ q) => name in q.values ? format(q.values[name]) : '–',
        })),
        {
            title: '', create: (q) => h('span', { class: 'row-actions' },
                rowButton('Change', `quota of ${whose(q)}`, () => quotaDialog(done, q), 'ALTER_CONFIGS'),
                rowButton('Remove', `quota of ${whose(q)}`, () => removeDialog(q, done), 'ALTER_CONFIGS')),
        },
    ];
    return table({ caption: 'Quotas', columns, key, empty: 'There are no quotas.', cards: true });
}

/**
 * @param {() => void} done
 * @param {Quota} [quota] to be changed
 */
export function quotaDialog(done, quota) {
    const user = h('input', { ...PLAIN, name: 'user', autofocus: true });
    const clientId = h('input', { ...PLAIN, name: 'clientId' });
    const inputs = LIMITS.map(({ name }) => h('input', {
        ...PLAIN, name, placeholder: 'unlimited', value: shortest(name, String(quota?.values[name] ?? '')),
    }));
    const limits = () => LIMITS.flatMap(({ name, title, example }, i) => {
        const text = inputs[i].value.trim();
        const number = limitOf(name, text);
        if (text !== '' && !(number > 0 && Number.isFinite(number))) throw new Error(`${title} is "${text}"; allowed: ${example}`);
        return text === '' ? [] : [[name, number]];
    });
    formDialog({
        title: quota ? `Quota of ${whose(quota)}` : 'Add a quota',
        fields: [
            !quota && h('div', { class: 'side-by-side' },
                field('User', user, '* means each user without a quota.'), field('Client id', clientId, 'Name a user, a client id or both.')),
            LIMITS.map(({ title, example }, i) => field(title, inputs[i], `Enter ${example}.`)),
        ],
        submit: 'Save',
        ready: () => quota !== undefined || inputs.some((input) => input.value.trim() !== ''),
        calls: () => {
            const set = Object.fromEntries(limits());
            const who = quota ?? { user: entityName(nameOf(user.value.trim())), clientId: entityName(clientId.value.trim()) };
            if (who.user === null && who.clientId === null) throw new Error('The quota is for nobody. Enter a user, a client id or both.');
            return alter(who, set, Object.keys(quota?.values ?? {}).filter((name) => !(name in set)));
        },
        dangers: (request) => dangersOf(request, quota),
        run: (request) => run(request, done),
    });
}

/**
 * @param {Quota} quota
 * @param {() => void} done
 */
function removeDialog(quota, done) {
    formDialog({
        title: 'Remove a quota',
        fields: h('p', {}, `The limits of ${whose(quota)} end. A default quota applies instead, if there is one.`),
        submit: 'Remove',
        danger: true,
        calls: () => alter(quota, {}, Object.keys(quota.values)),
        dangers: (request) => dangersOf(request, quota),
        run: (request) => run(request, done),
    });
}

/**
 * @param {Pick<Quota, 'user' | 'clientId'>} who
 * @param {Record<string, number>} set
 * @param {string[]} remove
 */
function alter({ user, clientId }, set, remove) {
    return { method: 'alterQuotas', params: { changes: [{ user, clientId, set, remove }] } };
}

/**
 * @param {import('../../api.js').Call} request
 * @param {() => void} done
 */
async function run({ method, params }, done) {
    await callForOne(method, params, 'changes');
    notify('The quotas are changed.');
    done();
}
