// @ts-check
import { copyButton } from '../../components/copy.js';
import { showDialog } from '../../components/dialog.js';
import { h } from '../../dom.js';

/**
 * Shows a generated password or token in place of the form, or in a new dialog if that was closed meanwhile.
 *
 * @param {HTMLDialogElement} form
 * @param {string} what such as `the password of ann`
 * @param {string} secret
 * @returns {Promise<unknown>} completes when the dialog is closed
 */
export function showSecret(form, what, secret) {
    const dialog = form.open ? form : showDialog('A new secret', null);
    const copy = copyButton(() => secret);
    dialog.querySelector('form')?.remove();
    dialog.append(h('div', { class: 'stack' },
        h('p', {}, 'This is ', h('strong', {}, what), '. Copy it now: it cannot be shown again.'),
        h('div', { class: 'command' }, h('pre', { id: 'secret' }, secret), copy),
        h('footer', {}, h('span', { class: 'grow' }), h('button', { type: 'button', class: 'primary', onclick: () => dialog.close() }, 'Done'))));
    copy.focus();
    return new Promise((resolve) => dialog.addEventListener('close', resolve));
}
