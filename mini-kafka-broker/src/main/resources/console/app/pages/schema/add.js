// @ts-check
import { call } from '../../api.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { SCHEMA_TYPES } from '../../decode.js';
import { fill, h } from '../../dom.js';
import { bytes } from '../../format.js';
import { readTextFile } from '../../text-file.js';
import { canBeSaved, check, checkView } from './check.js';
import { referenceFields } from './reference-fields.js';
import { settingsButton } from './settings.js';
import { topicNames } from './topics.js';
import { areSame, mayBeOutdated, textOf, versionLink, versionsOf } from './version.js';

/** @typedef {import('./version.js').Version} Version */

/** The limit of the registry. */
const MAX_BYTES = 1024 * 1024;

/**
 * Adds a schema. It can only be saved after a check, and each change of a field discards the check.
 *
 * @param {{subject?: string, latest?: Version}} start `latest` fills the fields, and its subject cannot be changed
 * @param {AbortSignal} signal
 */
export function addDialog({ subject: suggested, latest }, signal) {
    const subject = subjectField(latest?.subject ?? suggested ?? '', signal);
    const text = textFields(latest, changed, (error) => show(errorBox(error)));
    const references = referenceFields(latest, changed);
    const result = h('div', { id: 'checked', class: 'stack' });
    /** @type {import('./check.js').Check | undefined} */
    let checked;
    let changes = 0;
    const { dialog, update } = formDialog({
        title: latest ? `Add a version to ${latest.subject}` : 'Add a schema',
        fields: [
            h('div', { class: 'stack', oninput: changed }, !latest && subject.root, text.root, references.root),
            h('div', { class: 'bar' }, h('button', { type: 'button', id: 'check', onclick: checkNow }, 'Check'),
                h('small', {}, 'You can save after the check, which changes nothing.')),
            result,
        ],
        submit: 'Save',
        ready: () => !!checked && canBeSaved(checked),
        calls: () => {
            if (!checked) throw new Error('Check the schema first: the command saves what was checked.');
            // With the number, the registry refuses it if another version was added after the check.
            return { method: 'registerSchema', params: { ...checked.draft, version: checked.next } };
        },
        run: save,
    });
    dialog.classList.add('roomy');

    function changed() {
        changes++;
        checked = undefined;
        fill(result);
        update();
    }

    /** @param {import('../../dom.js').Child} content */
    function show(content) {
        fill(result, content);
        update();
        result.scrollIntoView({ block: 'start' });
    }

    function settingsChanged() {
        document.dispatchEvent(new Event('subject-changed'));
        checkNow();
    }

    async function checkNow() {
        changed();
        const began = changes;
        fill(result, h('p', { class: 'none' }, 'Checking…'));
        try {
            const draft = { subject: latest?.subject ?? subject.read(), ...text.read() };
            const found = await check({ ...draft, references: await references.read(draft, signal) }, signal);
            if (began !== changes) return;
            checked = found;
            const changeSettings = !found.same && !canBeSaved(found)
                && h('div', { class: 'bar' }, settingsButton('Change the subject’s settings', draft.subject, found.settings, settingsChanged, signal));
            show(checkView(found, changeSettings));
        } catch (e) {
            if (began === changes) show(errorBox(/** @type {Error} */ (e)));
        }
    }

    /**
     * @param {import('../../api.js').Call} registration
     * @param {import('../../components/form-dialog.js').GoTo} goTo
     */
    async function save({ method, params }, goTo) {
        const { draft, versions } = /** @type {import('./check.js').Check} */ (checked);
        try {
            const added = await call(method, params, signal);
            notify(`The schema is version ${added.version} of ${added.subject}, with id ${added.id}.`);
            goTo(versionLink(added));
        } catch (e) {
            if (!mayBeOutdated(e) || areSame(versions, await versionsOf(draft.subject, signal))) throw e;
            await checkNow();
            throw new Error(`Nothing was saved, because ${draft.subject} has changed since the check. The check above is a new one.`, { cause: e });
        }
    }
}

/**
 * @param {string} value
 * @param {AbortSignal} signal
 */
function subjectField(value, signal) {
    const input = h('input', { type: 'text', name: 'subject', value, spellcheck: 'false', autocomplete: 'off', autofocus: !value, oninput: suggest });
    const suggestion = h('div', { id: 'suggestion', class: 'hint bar', role: 'status', hidden: true });
    /** @type {Set<string>} */
    let topics = new Set();
    topicNames(signal).then((names) => {
        topics = names;
        suggest();
    }, () => {}); // the check reports a broker that does not answer

    function suggest() {
        const name = input.value.trim();
        suggestion.hidden = !topics.has(name);
        fill(suggestion, h('span', { class: 'grow' }, `${name} is a topic, but a subject of this name is not used for it.`),
            h('button', { type: 'button', onclick: () => use(`${name}-value`) }, `Use ${name}-value`));
    }

    /** @param {string} name */
    function use(name) {
        input.value = name;
        input.dispatchEvent(new Event('input', { bubbles: true }));
        input.focus();
    }

    return {
        root: [field('Subject', input, 'The subjects of a topic are TOPIC-value and TOPIC-key.'), suggestion],
        read: () => {
            if (input.value.trim() === '') throw new Error('The subject is missing; allowed: a name such as orders-value');
            return /** @type {string} */ (input.value.trim());
        },
    };
}

/**
 * The format and the text, which a file can fill.
 *
 * @param {Version | undefined} start
 * @param {() => void} changed
 * @param {(error: Error) => void} refused is called for a file that cannot be read
 */
function textFields(start, changed, refused) {
    const type = select(Object.entries(SCHEMA_TYPES), { name: 'type', value: start?.schemaType, onchange: changed });
    const text = h('textarea', { name: 'schema', rows: 12, spellcheck: 'false', value: start && textOf(start) });
    const file = h('input', { type: 'file', name: 'file', hidden: true, onchange: load });

    async function load() {
        const [chosen] = file.files;
        if (!chosen) return;
        try {
            text.value = await readTextFile(chosen, MAX_BYTES);
            type.value = typeOfFile(chosen.name, text.value) ?? type.value;
            changed();
        } catch (e) {
            changed();
            refused(/** @type {Error} */ (e));
        }
        file.value = ''; // so that the same file can be chosen again after a correction
    }

    return {
        root: [
            h('div', { class: 'bar records-bar' }, field('Format', type), file,
                h('button', { type: 'button', id: 'choose-file', onclick: () => file.click() }, 'Read a file…')),
            field('Schema', text),
        ],
        /** @returns {import('./version.js').Schema} */
        read: () => {
            const schema = text.value.replace(/^\uFEFF/, ''); // a text area has only line feeds
            const { size } = new Blob([schema]);
            if (schema.trim() === '') throw new Error('The schema is missing: type it, paste it, or read a file');
            if (size > MAX_BYTES) throw new Error(`The schema has ${size} bytes; allowed: ${bytes(MAX_BYTES)}`);
            return { schemaType: type.value, schema };
        },
    };
}

/**
 * @param {string} name
 * @param {string} text
 */
function typeOfFile(name, text) {
    if (/\.proto$/i.test(name)) return 'PROTOBUF';
    if (/\.avsc$/i.test(name)) return 'AVRO';
    if (/\.json$/i.test(name)) return /"type"\s*:\s*"record"/.test(text) ? 'AVRO' : 'JSON';
    return undefined;
}
