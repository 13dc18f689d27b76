// @ts-check
import { call } from '../../api.js';
import { code } from '../../components/code.js';
import { copyButton } from '../../components/copy.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { heading, panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { SCHEMA_TYPES } from '../../decode.js';
import { fill, h } from '../../dom.js';
import { offer } from '../../permissions.js';
import { link } from '../../router.js';
import { addDialog } from './add.js';
import { deleteDialog } from './delete.js';
import { diffView } from './diff.js';
import { DESCRIBE_SUBJECTS, levelButton, settingsOf } from './settings.js';
import { topicsPanel } from './topics.js';
import { badge, textOf, textWithReferences, topicOf, versionLink } from './version.js';

/**
 * One subject: `#/schemas/SUBJECT?version=3&with=1`. It shows the latest version, and compares it with the one before, unless the
 * address names others.
 *
 * @typedef {import('./version.js').Reference} Reference
 * @typedef {import('./version.js').Version} Version
 */

/** @param {import('../../router.js').Visit} visit */
export async function subjectPage(visit) {
    const { root, path, query, signal, title } = visit;
    const subject = path.join('/');
    title(subject);
    const level = h('span', {});
    const head = heading(subject, level);
    fill(root, h('p', { class: 'crumbs' }, h('a', { href: '#/schemas' }, 'Schemas')), head);
    /** @param {number} [version] */
    const remove = (version) => deleteDialog({ subject, version }, (isGone, goTo) => {
        const address = link(isGone ? ['schemas'] : ['schemas', subject]);
        if (location.hash === address) subjectPage(visit);
        else goTo(address);
    }, signal);
    const get = (/** @type {number} */ version) => call('getSchema', { subject, version, deleted: true, withViolations: true }, signal);
    document.addEventListener('subject-changed', showLevel, { signal });

    async function showLevel() {
        const settings = settingsOf(await call(DESCRIBE_SUBJECTS.method, { subject }, signal), subject);
        fill(level, settings.mode !== 'READWRITE' && [badge(settings.mode, 'warn'), ' '], levelButton(subject, settings, showLevel, signal));
    }
    try {
        /** @type {{versions: Version[]}} */
        const { versions } = await call('listSchemas', { subject, deleted: true }, signal);
        const live = versions.filter((each) => !each.deleted);
        const last = Number((live.at(-1) ?? versions.at(-1))?.version);
        const number = Number(query.get('version') ?? last);
        const before = Number(query.get('with') ?? (live.findLast((each) => each.version < number)
            ?? versions.find((each) => each.version !== number))?.version);
        const [shown, other, latest] = await Promise.all([get(number), before ? get(before) : null, number === last ? null : get(last), showLevel()]);
        head.append(
            offer(h('button', { type: 'button', class: 'primary', id: 'add-version', onclick: () => addDialog({ latest: latest ?? shown }, signal) },
                'Add a version'), 'WRITE', 'topic', topicOf(subject)),
            offer(h('button', { type: 'button', id: 'delete-subject', onclick: () => remove() }, 'Delete'), 'DELETE', 'topic', topicOf(subject)));
        /** @type {(name: string, value: number, address: (version: string) => Record<string, string>) => HTMLSelectElement} */
        const choice = (name, value, address) => select(
            versions.map((each) => [String(each.version), `${each.version} (id ${each.id}${each.deleted ? ', deleted' : ''})`]),
            { name, value, onchange: (/** @type {any} */ event) => location.replace(link(['schemas', subject], address(event.target.value))) });
        root.append(
            h('div', { class: 'columns' },
                textPanel(shown, choice('version', number, (version) => ({ version })), () => remove(number)),
                other && differences(other, shown, choice('with', before, (version) => ({ version: String(number), with: version })), signal)),
            h('div', { class: 'columns' }, topicsPanel(shown, signal), references(shown, signal)));
    } catch (e) {
        if (!signal.aborted) root.append(h('div', {}, errorBox(/** @type {Error} */ (e))));
    }
}

/**
 * @param {Version} shown
 * @param {HTMLElement} choice
 * @param {() => void} remove
 */
function textPanel(shown, choice, remove) {
    const { subject, version, guid, schemaType, deleted } = shown;
    const calls = () => ({ method: 'getSchema', params: { subject, version, deleted } });
    const button = h('button', { type: 'button', class: 'quiet', id: 'delete-version', onclick: remove }, 'Delete this version');
    const actions = [offer(button, 'DELETE', 'topic', topicOf(subject)), copyButton(() => textOf(shown))];
    return panel('Schema', { id: 'schema', actions, calls },
        h('div', { class: 'bar records-bar' }, field('Version', choice),
            h('p', { class: 'check' }, badge(SCHEMA_TYPES[schemaType], 'set'), deleted && badge('deleted', 'warn'))),
        shown.unusable
            ? h('div', { class: 'error' }, `This version is unusable, so its records cannot be decoded, written or validated: ${shown.unusable}`)
            : shown.violations && h('div', { class: 'error' }, `This version would be refused as a new schema: ${shown.violations.join('; ')}`),
        h('pre', { tabindex: '0', role: 'group', 'aria-label': 'Text of the schema' }, code(textOf(shown), schemaType === 'PROTOBUF' ? 'protobuf' : 'json')),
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
    const deleted = [older, newer].find((each) => each.deleted);
    const pairs = deleted ? [] : [[newer, older], [older, newer]];
    const checks = pairs.map(([{ schemaType, schema, references }, { subject, version }]) => ({
        method: 'checkSchema', params: { subject, version, compatibility: 'BACKWARD', schemaType, schema, references },
    }));
    const reads = h('div', { class: 'reads' });
    const box = panel(`From version ${older.version} to ${newer.version}`, { id: 'differences', calls: deleted ? undefined : () => checks },
        h('div', { class: 'bar records-bar' }, field('Compare with', choice)), reads, diffView(textWithReferences(older), textWithReferences(newer)));
    Promise.all(checks.map(({ method, params }) => call(method, params, signal))).then((results) => fill(reads,
        deleted && h('p', { class: 'none' }, `The compatibility is not checked, because version ${deleted.version} is deleted.`),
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
