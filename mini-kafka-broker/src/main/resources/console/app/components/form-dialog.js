// @ts-check
import { escaped, fill, h } from '../dom.js';
import { curlButton } from './curl.js';
import { showDialog } from './dialog.js';
import { errorBox } from './errors.js';

/** Dialogs that make a call of the broker. */

/**
 * A dialog with a form that makes one call. What fails is said in it, and it stays open.
 *
 * @template [Request=import('../api.js').Call]
 * @param {{
 *   title: string,
 *   fields: import('../dom.js').Child,
 *   submit: string,
 *   danger?: boolean,
 *   calls: () => Request | Promise<Request>,
 *   run: (call: Request) => Promise<void>,
 *   shown?: () => Promise<import('../api.js').Call[]>,
 *   ready?: () => boolean,
 *   dangers?: (call: Request) => Promise<string[]>,
 * }} form `calls` is what submitting calls, as the fields are now, and throws where they are wrong; `run` does it; `ready`,
 *   asked after each input, says whether it can be submitted. If `run` makes several calls, `shown` lists them for `curl`.
 *   If `dangers` finds any, the dialog shows them, and makes the call only after the user has accepted them
 */
export function formDialog({ title, fields, submit, danger = false, calls, run, shown, ready = () => true, dangers }) {
    const consent = consentField();
    const failure = h('div', {});
    const button = h('button', { type: 'submit', class: danger ? 'danger' : 'primary' }, submit);
    const form = h('form', { class: 'stack', onsubmit: send, oninput: update },
        fields,
        consent.root,
        failure,
        h('footer', {},
            curlButton(shown ?? calls),
            h('span', { class: 'grow' }),
            h('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel'),
            button));
    let running = false;
    async function send(/** @type {Event} */ event) {
        event.preventDefault();
        if (running) return;
        running = true;
        update();
        fill(failure);
        try {
            const call = await calls();
            const found = dangers && !consent.covers(call) ? await dangers(call) : [];
            if (found.length > 0) consent.ask(call, found);
            if (!dialog.open || found.length > 0) return;
            await run(call);
            dialog.close();
        } catch (e) {
            consent.clear();
            fill(failure, errorBox(/** @type {Error} */ (e)));
        } finally {
            running = false;
            update();
        }
    }
    function update() {
        button.disabled = running || !ready();
    }
    update();
    const dialog = showDialog(title, form);
    return { dialog, update };
}

/** A consent holds only for the call that it was asked for. */
function consentField() {
    const root = h('div', { id: 'dangers', class: 'stack', hidden: true });
    const force = h('input', { type: 'checkbox', name: 'force' });
    let asked = '';
    return {
        root,
        clear: () => {
            asked = '';
            root.hidden = true;
            fill(root);
        },
        covers: (/** @type {unknown} */ call) => force.checked && asked === JSON.stringify(call),
        ask: (/** @type {unknown} */ call, /** @type {string[]} */ found) => {
            asked = JSON.stringify(call);
            force.checked = root.hidden = false;
            fill(root, dangerList(found), h('label', { class: 'check' }, force, 'Nothing has changed yet. I accept this'));
            force.focus();
        },
    };
}

/** @param {string[]} found */
function dangerList(found) {
    return h('div', { class: 'hint', role: 'alert' }, h('ul', {}, found.map((text) => h('li', {}, text))));
}

/**
 * Asks to type a name before something is gone for good.
 *
 * @param {{title: string, warning: import('../dom.js').Child, name: string, submit: string, call: import('../api.js').Call,
 *   run: (call: import('../api.js').Call) => Promise<void>, dangers?: Promise<string[]>}} what it cannot be confirmed before
 *   the `dangers` are shown
 */
export function confirmByName({ title, warning, name, submit, call, run, dangers }) {
    const typed = h('input', { type: 'text', name: 'confirm', autocomplete: 'off', spellcheck: 'false', required: true, autofocus: true });
    const effects = dangers && h('div', { id: 'dangers' }, 'Checking what this affects…');
    let isChecked = !dangers;
    const { update } = formDialog({
        title,
        fields: [
            h('p', {}, warning),
            effects,
            h('label', { class: 'field' }, h('span', {}, 'Type ', h('code', {}, name), ' to confirm'), typed),
        ],
        submit,
        danger: true,
        calls: () => call,
        run,
        ready: () => isChecked && (typed.value === name || typed.value === escaped(name)), // the dialog shows the latter
    });
    dangers?.then((found) => {
        fill(effects, found.length > 0 && dangerList(found));
        isChecked = true;
        update();
    });
}
