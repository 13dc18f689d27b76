// @ts-check
import { call } from '../../api.js';
import { integer } from '../../components/fields.js';
import { h } from '../../dom.js';

/**
 * @typedef {import('./version.js').Reference} Reference
 * @typedef {import('./version.js').Schema} Schema
 * @typedef {{name: string, subject: string, version?: number}} Wanted a reference; without a version it means the latest
 */

const BUILT_IN = /^(google\/(protobuf|type)\/|confluent\/(types?\/|meta\.proto$))/;
const PROTO_TOKEN = /\/\/.*|\/\*[^]*?(?:\*\/|$)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|\w+|\S/g;

/**
 * The references of a schema that is being written. An import of a .proto text needs no row if a subject has its name.
 *
 * @param {Schema | undefined} start
 * @param {() => void} changed is called when a row is removed
 */
export function referenceFields(start, changed) {
    const rows = h('div', { class: 'stack' });
    /** @type {WeakMap<Element, Record<'name' | 'subject' | 'version', HTMLInputElement>>} */
    const inputs = new WeakMap();

    /** @param {Partial<Reference>} reference */
    function add(reference) {
        /** @type {(part: keyof Reference, placeholder: string) => HTMLInputElement} */
        const input = (part, placeholder) => h('input', {
            type: 'text', name: `reference-${part}`, 'aria-label': `The ${part} of the reference`, placeholder, value: reference[part],
            spellcheck: 'false', autocomplete: 'off',
        });
        const parts = { name: input('name', 'name in the text'), subject: input('subject', 'subject'), version: input('version', 'latest') };
        const row = h('div', { class: 'pair reference' }, Object.values(parts),
            h('button', { type: 'button', class: 'quiet', 'aria-label': 'Remove the reference', onclick: remove }, '✕'));
        function remove() {
            row.remove();
            more.focus();
            changed();
        }
        inputs.set(row, parts);
        rows.append(row);
        return parts.name;
    }

    /** @returns {Wanted[]} */
    function typed() {
        return [...rows.children].flatMap((row) => inputs.get(row) ?? [])
            .filter((parts) => Object.values(parts).some((input) => input.value.trim() !== ''))
            .map(({ name, subject, version }) => {
                if (name.value.trim() === '') throw new Error('A reference has no name; allowed: the full name of an Avro type, the file in an import, or the address in a $ref');
                return {
                    name: name.value.trim(),
                    subject: subject.value.trim() || name.value.trim(),
                    version: /^\s*(latest\s*)?$/i.test(version.value) ? undefined : integer(version, 'The version of a reference'),
                };
            });
    }

    const more = h('button', { type: 'button', class: 'quiet', id: 'add-reference', onclick: () => add({}).focus() }, 'Add a reference');
    const imported = start ? importsOf(start) : [];
    start?.references?.filter(({ name, subject }) => name !== subject || !imported.includes(subject)).forEach(add);
    return {
        /** @type {HTMLElement} */
        root: h('fieldset', {}, h('legend', {}, 'References'), rows, more,
            h('small', {}, 'Without a reference, an import in a .proto text uses the latest version of the subject with its name.')),
        /**
         * @param {Schema} schema
         * @param {AbortSignal} signal
         * @returns {Promise<Reference[]>} each with the number of its version
         */
        read: (schema, signal) => {
            const own = typed();
            const imports = importsOf(schema).filter((name) => !own.some((each) => each.name === name));
            return withVersions([...own, ...imports.map((name) => ({ name, subject: name }))], signal);
        },
    };
}

/**
 * @param {Wanted[]} wanted
 * @param {AbortSignal} signal
 * @returns {Promise<Reference[]>}
 */
async function withVersions(wanted, signal) {
    if (wanted.length === 0) return [];
    /** @type {{versions: Reference[]}} */
    const { versions } = await call('listSchemas', { latestOnly: true }, signal);
    const latest = new Map(versions.map((each) => [each.subject, each.version]));
    return wanted.map(({ name, subject, version = latest.get(subject) }) => {
        if (version !== undefined) return { name, subject, version };
        throw new Error(`The schema uses ${name}, but there is no subject ${subject} that you may read. Add that schema first, or name its subject in a reference.`);
    });
}

/**
 * @param {Schema} schema
 * @returns {string[]} the files that a .proto text imports, without those that are built in
 */
function importsOf({ schemaType, schema }) {
    if (schemaType !== 'PROTOBUF') return [];
    const tokens = (schema.match(PROTO_TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token));
    const files = tokens.flatMap((token, i) => {
        const file = token === 'import' && tokens[['public', 'weak', 'option'].includes(tokens[i + 1]) ? i + 2 : i + 1];
        return file && /^(["']).+\1$/.test(file) ? [file.slice(1, -1)] : [];
    });
    return [...new Set(files)].filter((file) => !BUILT_IN.test(file));
}
