// @ts-check
import { bytesOf, hexDump, sizeOf } from '../byte-strings.js';
import { SCHEMA_TYPES } from '../decode.js';
import { fill, h } from '../dom.js';
import { bytes } from '../format.js';
import { FORMS, reading } from '../forms.js';
import { prettyJson, withCharacters } from '../json.js';
import { code } from './code.js';
import { copyButton } from './copy.js';

const SHOWN_CHARS = 4000;

/**
 * A key or a value in full: in each form that fits it. Of a long one the beginning, until somebody asks.
 *
 * @param {string} name
 * @param {import('../byte-strings.js').ByteString} value
 * @param {import('../forms.js').Decoded} [decoded]
 * @param {string} [chosen] the form to begin with
 * @param {RegExp} [pattern] what to mark
 */
export function byteView(name, value, decoded, chosen, pattern) {
    if (value === null) return h('div', { class: 'bytes' }, h('h3', {}, name, ' ', h('small', {}, 'null')));
    /** @type {Record<string, () => string>} */
    const forms = {};
    for (const of of ['schema', 'json', 'text', 'number', 'float', 'uuid']) {
        const text = of === 'text' && typeof value !== 'string' && chosen !== of ? undefined : FORMS[of].read(value, decoded);
        if (text !== undefined) forms[of] = () => isJson(of) ? withCharacters(prettyJson(text)) : text;
    }
    forms.hex = () => hexDump(bytesOf(value));
    let form = reading(value, decoded, chosen, 1).form;
    if (form === 'text' && chosen !== form && forms.json) form = 'json';
    let all = false;

    const pre = h('pre', { tabindex: '0', role: 'group', 'aria-label': name });
    const more = h('button', { type: 'button', class: 'quiet', onclick: () => show(form, true) });
    const buttons = Object.keys(forms).map((of) => h('button', {
        type: 'button', class: 'quiet', 'data-form': of, onclick: () => show(of, all),
    }, FORMS[of].title));
    /**
     * @param {string} newForm
     * @param {boolean} whole
     */
    function show(newForm, whole) {
        form = newForm;
        all = whole;
        const text = forms[form]();
        const cut = !all && text.length > SHOWN_CHARS;
        fill(pre, code(cut ? `${text.slice(0, SHOWN_CHARS)}…` : text, isJson(form) ? 'json' : 'text', pattern));
        more.hidden = !cut;
        fill(more, `Show all ${bytes(sizeOf(value))}`);
        for (const button of buttons) button.setAttribute('aria-pressed', String(button.dataset.form === form));
    }
    show(form, false);
    return h('div', { class: 'bytes' },
        h('header', {},
            h('h3', {}, name, ' ', h('small', {}, bytes(sizeOf(value)), decoded && [', ', schemaLink(decoded)])),
            h('span', { class: 'grow' }),
            h('span', { class: 'segments', role: 'group', 'aria-label': `${name} as` }, buttons),
            copyButton(() => forms[form]())),
        pre,
        more);
}

/** @param {string} form */
function isJson(form) {
    return form === 'schema' || form === 'json';
}

/** @param {import('../forms.js').Decoded} decoded */
function schemaLink({ id, schemaType }) {
    return h('a', { href: `#/schemas?id=${id}` }, `${SCHEMA_TYPES[schemaType]}, id ${id}`);
}
