// @ts-check
import { curlOf } from '../api.js';
import { h } from '../dom.js';
import { copyButton } from './copy.js';
import { errorBox } from './errors.js';
import { showDialog } from './dialog.js';

/** @typedef {import('../api.js').Call | import('../api.js').Call[] | string} Calls a string is a command already */

/**
 * A button that shows what the thing beside it calls, to be run in a shell.
 *
 * @param {() => Calls | Promise<Calls>} calls
 */
export function curlButton(calls) {
    return h('button', {
        type: 'button', class: 'quiet curl', title: 'Show this as a command', onclick: () => show(calls),
    }, 'curl');
}

/** @param {() => Calls | Promise<Calls>} calls */
async function show(calls) {
    let content;
    try {
        const what = await calls();
        const commands = typeof what === 'string' ? [what] : [what].flat().map(curlOf);
        content = commands.map((command) => h('div', { class: 'command' },
            h('pre', { tabindex: '0', role: 'group', 'aria-label': 'Command' }, command), copyButton(() => command)));
    } catch (e) {
        content = errorBox(/** @type {Error} */ (e)); // the fields do not make a call yet
    }
    showDialog('As a command', h('div', { class: 'stack' }, content));
}
