// @ts-check
import { call } from '../../api.js';
import { copyButton } from '../../components/copy.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { heading, panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { SCHEMA_TYPES } from '../../decode.js';
import { fill, h } from '../../dom.js';
import { prettyJson } from '../../json.js';
import { link } from '../../router.js';
import { diffView } from './diff.js';
import { DESCRIBE_SUBJECTS, levelButton, settingsOf } from './settings.js';

/**
 * One subject: `#/schemas/SUBJECT?version=3&with=1`. It shows the latest version, and compares it with the one before, unless the
 * address names others.
 *
 * @typedef {{subject: string, version: number, name?: string}} Reference
 * @typedef {Reference & {id: number, guid: string, deleted?: boolean, schemaType: string, schema: string, references?: Reference[],
 *     violations?: string[], unusable?: string}} Version
 */

/** @param {Reference} version */
export function versionLink({ subject, version }) {
    return link(['schemas', subject], { version: String(version) });
}

/** @param {import('../../router.js').Visit} visit */
export async function subjectPage({ root, path, query, signal, title }) {
    const subject = path.join('/');
    title(subject);
    const level = h('span', {});
    fill(root, h('p', { class: 'crumbs' }, h('a', { href: '#/schemas' }, 'Schemas')), heading(subject, level));
    const get = (/** @type {number} */ version) => call('getSchema', { subject, version, deleted: true, withViolations: true }, signal);
    async function showLevel() {
        const settings = settingsOf(await call(DESCRIBE_SUBJECTS.method, { subject }, signal), subject);
        fill(level, settings.mode !== 'READWRITE' && [badge(settings.mode, 'warn'), ' '], levelButton(subject, settings, showLevel, signal));
    }
    try {
        /** @type {{versions: Version[]}} */
        const { versions } = await call('listSchemas', { subject, deleted: true }, signal);
        const live = versions.filter((each) => !each.deleted);
        const number = Number(query.get('version') ?? (live.at(-1) ?? versions.at(-1))?.version);
        const before = Number(query.get('with') ?? (live.findLast((each) => each.version < number)
            ?? versions.find((each) => each.version !== number))?.version);
        const [shown, other] = await Promise.all([get(number), before ? get(before) : null, showLevel()]);
        /** @type {(name: string, value: number, address: (version: string) => Record<string, string>) => HTMLSelectElement} */
        const choice = (name, value, address) => select(
            versions.map((each) => [String(each.version), `${each.version} (id ${each.id}${each.deleted ? ', deleted' : ''})`]),
            { name, value, onchange: (/** @type {any} */ event) => location.replace(link(['schemas', subject], address(event.target.value))) });
        root.append(
            h('div', { class: 'columns' },
                textPanel(shown, choice('version', number, (version) => ({ version }))),
                other && differences(other, shown, choice('with', before, (version) => ({ version: String(number), with: version })), signal)),
            references(shown, signal));
    } catch (e) {
        if (!signal.aborted) root.append(h('div', {}, errorBox(/** @type {Error} */ (e))));
    }
}

/**
 * @param {Version} shown
 * @param {HTMLElement} choice
 */
function textPanel(shown, choice) {
    const { subject, version, guid, schemaType, deleted } = shown;
    const calls = () => ({ method: 'getSchema', params: { subject, version, deleted } });
    return panel('Schema', { id: 'schema', actions: copyButton(() => textOf(shown)), calls },
        h('div', { class: 'bar records-bar' }, field('Version', choice),
            h('p', { class: 'check' }, badge(SCHEMA_TYPES[schemaType], 'set'), deleted && badge('deleted', 'warn'))),
        shown.unusable
            ? h('div', { class: 'error' }, `This version is unusable, so its records cannot be decoded, written or validated: ${shown.unusable}`)
            : shown.violations && h('div', { class: 'error' }, `This version would be refused as a new schema: ${shown.violations.join('; ')}`),
        h('pre', { tabindex: '0', 'aria-label': 'Text of the schema' }, textOf(shown)),
        h('p', { class: 'note' }, `Guid ${guid}`)).root;
}

/**
 * @param {Version} other
 * @param {Version} shown
 * @param {HTMLElement} choice
 * @param {AbortSignal} signal
 */
function differences(other, shown, choice, signal) {
    const [older, newer] = [other, shown].sort((a, b) => a.version - b.version);
    const pairs = [[newer, older], [older, newer]];
    const checks = pairs.map(([{ schemaType, schema, references }, { subject, version }]) => ({
        method: 'checkSchema', params: { subject, version, deleted: true, compatibility: 'BACKWARD', schemaType, schema, references },
    }));
    const whole = (/** @type {Version} */ each) => [...(each.references ?? []).map((r) => `${r.name} = ${r.subject}:${r.version}`), textOf(each)].join('\n');
    const reads = h('div', { class: 'reads' });
    const box = panel(`From version ${older.version} to ${newer.version}`, { id: 'differences', calls: () => checks },
        h('div', { class: 'bar records-bar' }, field('Compare with', choice)), reads, diffView(whole(older), whole(newer)));
    Promise.all(checks.map(({ method, params }) => call(method, params, signal))).then((results) => fill(reads,
        results.map(({ compatible, reasons }, i) => h('div', {},
            badge(compatible ? 'yes' : 'no', compatible ? 'good' : 'bad'),
            ` Version ${pairs[i][0].version} ${compatible ? 'reads' : 'does not read'} what version ${pairs[i][1].version} wrote.`,
            !compatible && h('ul', {}, reasons.map((/** @type {string} */ reason) => h('li', {}, reason)))))), box.fail);
    return box.root;
}

/**
 * @param {Version} shown
 * @param {AbortSignal} signal
 */
function references({ subject, version, references = [] }, signal) {
    /** @type {import('../../components/table.js').Column<Reference>[]} */
    const columns = [
        { title: 'This version', text: (r) => r.name === undefined ? 'is used by' : 'uses' },
        { title: 'Subject', wide: true, create: (r) => h('a', { href: versionLink(r) }, r.subject) },
        { title: 'Version', numeric: true, text: (r) => String(r.version) },
        { title: 'As', text: (r) => r.name ?? '' },
    ];
    const rows = table({
        caption: 'References', columns, key: (r) => `${r.name} ${r.subject}:${r.version}`, cards: true,
        empty: 'It uses no other schema, and none uses it.',
    });
    const users = { method: 'listSchemas', params: { subject, version } };
    const box = panel('References', { id: 'references', calls: () => users }, rows.root);
    call(users.method, users.params, signal).then(({ versions }) => rows.update([...references, ...versions]), box.fail);
    return box.root;
}

/** @param {Version} version */
function textOf({ schemaType, schema }) {
    return schemaType === 'PROTOBUF' ? schema : prettyJson(schema);
}

/**
 * @param {string} text
 * @param {string} kind
 */
function badge(text, kind) {
    return h('span', { class: 'badge', 'data-kind': kind }, text);
}
