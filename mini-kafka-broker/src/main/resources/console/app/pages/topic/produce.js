// @ts-check
import { call, callForOne } from '../../api.js';
import { field, integer } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { decodedOf, schemaHeader } from '../../decode.js';
import { fill, h } from '../../dom.js';
import { FORMS } from '../../forms.js';
import { refresh } from '../../samples.js';
import { candidatesOf } from '../schema/topics.js';
import { byteField } from './byte-field.js';

/** @typedef {import('../../stream.js').StreamRecord} StreamRecord */

/** The bytes of other forms may name a schema, and a null needs none. */
const PLAIN_FORMS = ['text', 'json', 'number', 'float', 'uuid'];

/**
 * A new record begins with the form "by schema" for the key or value that has a subject.
 *
 * @param {string} topic
 * @param {number} partitions how many it has
 * @param {AbortSignal} signal
 * @param {StreamRecord} [record] to be sent again
 * @param {import('./view.js').View} [view] in which that record was shown
 * @param {{title: string, submit: string, field: HTMLElement, headers: () => StreamRecord['headers']}} [job] for a queue: other
 *   words, and a field that adds headers
 */
export function produceDialog(topic, partitions, signal, record, view, job) {
    const key = partField(topic, 'key', { value: record?.key ?? null, decoded: record && decodedOf(record, 'key'), form: view?.key });
    const value = partField(topic, 'value', { value: record ? record.value : '', decoded: record && decodedOf(record, 'value'), form: view?.value });
    const partition = h('input', {
        type: 'number', name: 'partition', min: 0, max: partitions - 1, placeholder: 'by its key, or in turn', value: record?.partition,
    });
    key.root.addEventListener('change', () => {
        if (!key.isUntouched() && partition.value === String(record?.partition)) partition.value = ''; // another key has its own
    });
    const headers = headerFields(record?.headers ?? []);
    const unknown = h('p', { class: 'hint', role: 'status', hidden: true });
    const subjectsKnown = candidatesOf(topic, signal).then((versions) => {
        for (const part of [key, value]) part.setSubjects(versions, !record);
    }, (error) => {
        fill(unknown, `It is not known whether this topic has a schema: ${error.message}`);
        unknown.hidden = false;
    });
    formDialog({
        title: job?.title ?? (record ? `Send ${topic}-${record.partition}, offset ${record.offset}, again` : `Produce a record to ${topic}`),
        fields: [unknown, key.root, value.root, job?.field, headers.root, field('Partition', partition)],
        submit: job?.submit ?? 'Produce',
        calls: () => subjectsKnown.then(async () => ({
            method: 'produce',
            params: {
                acks: 'all',
                partitions: [{
                    topic,
                    ...(partition.value !== '' && { partition: integer(partition, 'Partition') }),
                    records: [{
                        key: await key.read(signal),
                        value: await value.read(signal),
                        headers: [...headers.read(), ...job?.headers() ?? []]
                            .filter((header) => !key.replaces(header.key) && !value.replaces(header.key)),
                    }],
                }],
            },
        })),
        run: async ({ method, params }) => {
            const written = await callForOne(method, params, 'partitions', signal);
            notify(`Written to ${topic}-${written.partition} at offset ${written.baseOffset}.`);
            refresh();
            document.dispatchEvent(new CustomEvent('produced', { detail: topic }));
        },
    });
}

/**
 * The key or the value, with the schema that encodes it.
 *
 * @param {string} topic
 * @param {'key' | 'value'} part
 * @param {import('./byte-field.js').Start} start
 */
function partField(topic, part, start) {
    const { decoded } = start;
    const label = part === 'key' ? 'Key' : 'Value';
    const text = h('textarea', { name: part, rows: part === 'key' ? 1 : 8, 'aria-label': label, spellcheck: 'false', autofocus: part === 'key' });
    const bytes = byteField(text, Object.keys(FORMS), start);
    const subject = h('input', { type: 'text', name: `${part}-subject`, placeholder: `${topic}-${part}` });
    const version = h('input', { type: 'number', name: `${part}-version`, min: 1, placeholder: decoded ? `as before, id ${decoded.id}` : 'latest' });
    const message = h('input', { type: 'text', name: `${part}-message`, placeholder: 'the first', value: decoded?.message });
    const messageField = field('Protobuf message', message);
    const schema = h('div', { class: 'schema-fields' }, field('Subject', subject), field('Version', version), messageField);
    const warning = h('p', { id: `${part}-warning`, class: 'hint', role: 'status' },
        `This topic has the schema ${topic}-${part}. Consumers that expect it cannot read a ${part} in this form; choose "by schema".`);
    /** @type {import('../schema/version.js').Version[]} */
    let latest = [];
    let hasSubject = false;
    let isChosen = false;
    bytes.choice.addEventListener('change', () => (isChosen = true));
    function showSchema() {
        schema.hidden = bytes.choice.value !== 'schema';
        messageField.hidden = message.value === '' && !mayBeProtobuf();
        warning.hidden = !hasSubject || !PLAIN_FORMS.includes(bytes.choice.value) || (!!decoded && bytes.isUntouched());
    }
    function mayBeProtobuf() {
        if (decoded && isSame()) return decoded.schemaType === 'PROTOBUF';
        const named = latest.find((each) => each.subject === (subject.value || `${topic}-${part}`));
        return !named || named.schemaType === 'PROTOBUF' || !['', String(named.version)].includes(version.value); // another version may differ
    }
    const isSame = () => subject.value === '' && version.value === '';
    const isEncoded = () => bytes.choice.value === 'schema' && !(bytes.isUntouched() && isSame() && message.value === (decoded?.message ?? ''));
    showSchema();
    return {
        root: h('div', { class: 'field', onchange: showSchema, oninput: showSchema },
            h('div', { class: 'bar' }, h('span', {}, label), h('span', { class: 'grow' }), bytes.choice), text, schema, warning),
        /**
         * @param {typeof latest} versions the latest one of each subject that exists
         * @param {boolean} isNew whether the record is a new one
         */
        setSubjects: (versions, isNew) => {
            latest = versions;
            hasSubject = latest.some((each) => each.subject === `${topic}-${part}`);
            if (hasSubject && isNew && !isChosen) {
                bytes.choice.value = 'schema';
                bytes.choice.dispatchEvent(new Event('change'));
            }
            showSchema();
        },
        isUntouched: bytes.isUntouched,
        /** @param {string} header whose schema readers would prefer to that of the new prefix */
        replaces: (header) => header === schemaHeader(part) && isEncoded(),
        /** @param {AbortSignal} signal */
        read: async (signal) => {
            if (!isEncoded()) return bytes.read();
            const { values } = await call('encodeRecords', {
                ...(isSame() && decoded ? { id: decoded.id } : { subject: subject.value || `${topic}-${part}` }),
                version: version.value === '' ? undefined : integer(version, 'Version'),
                message: message.value || undefined,
                values: [text.value],
            }, signal);
            return values[0];
        },
    };
}

/** @param {StreamRecord['headers']} headers with which they begin */
function headerFields(headers) {
    const rows = h('div', { class: 'stack' });
    /** @type {WeakMap<Element, () => StreamRecord['headers'][number]>} */
    const readers = new WeakMap();
    /** @param {StreamRecord['headers'][number]} header */
    function add({ key, value }) {
        const name = h('input', { type: 'text', name: 'header-name', placeholder: 'name', 'aria-label': 'Header’s name', value: key });
        const shownName = name.value; // without line breaks
        const text = h('input', { type: 'text', name: 'header-value', placeholder: 'value', 'aria-label': 'Header’s value' });
        const bytes = byteField(text, ['text', 'hex', 'base64'], { value });
        const row = h('div', { class: 'pair' }, name, text, bytes.choice,
            h('button', { type: 'button', class: 'quiet', 'aria-label': 'Remove the header', onclick: () => row.remove() }, '✕'));
        readers.set(row, () => ({ key: name.value === shownName ? key : name.value, value: bytes.read() }));
        rows.append(row);
        return name;
    }
    headers.forEach(add);
    return {
        root: h('fieldset', {}, h('legend', {}, 'Headers'), rows,
            h('button', { type: 'button', class: 'quiet', id: 'add-header', onclick: () => add({ key: '', value: '' }).focus() }, 'Add a header')),
        read: () => [...rows.children].flatMap((row) => readers.get(row)?.() ?? []),
    };
}
