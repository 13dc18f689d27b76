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
 * }} form `calls` is what submitting calls, as the fields are now, and throws where they are wrong; `run` does it; `ready`,
 *   asked after each input, says whether it can be submitted. If `run` makes several calls, `shown` lists them for `curl`
 */
export function formDialog({ title, fields, submit, danger = false, calls, run, shown, ready = () => true }) {
    const failure = h('div', {});
    const button = h('button', { type: 'submit', class: danger ? 'danger' : 'primary' }, submit);
    const form = h('form', { class: 'stack', onsubmit: send, oninput: update },
        fields,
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
            if (!dialog.open) return;
            await run(call);
            dialog.close();
        } catch (e) {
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

/**
 * Asks to type a name before something is gone for good.
 *
 * @param {{title: string, warning: import('../dom.js').Child, name: string, submit: string, call: import('../api.js').Call,
 *   run: (call: import('../api.js').Call) => Promise<void>}} what
 */
export function confirmByName({ title, warning, name, submit, call, run }) {
    const typed = h('input', { type: 'text', name: 'confirm', autocomplete: 'off', spellcheck: 'false', required: true, autofocus: true });
    formDialog({
        title,
        fields: [
            h('p', {}, warning),
            h('label', { class: 'field' }, h('span', {}, 'Type ', h('code', {}, name), ' to confirm'), typed),
        ],
        submit,
        danger: true,
        calls: () => call,
        run,
        ready: () => typed.value === name || typed.value === escaped(name), // the dialog shows the latter
    });
}
