// @ts-check
import { setText } from './dom.js';

/** The page on which users log in. It keeps the part of the address after #, and so leads to the page that they wanted. */

const form = /** @type {HTMLFormElement} */ (document.getElementById('login'));
const failure = /** @type {HTMLElement} */ (document.getElementById('failure'));
const button = /** @type {HTMLButtonElement} */ (form.querySelector('button'));

form.addEventListener('submit', async (event) => {
    event.preventDefault();
    button.disabled = true;
    failure.hidden = true;
    try {
        const refusal = await logIn();
        if (refusal === '') {
            location.replace(`./${location.hash}`);
            return;
        }
        setText(failure, refusal);
    } catch {
        setText(failure, 'The broker does not answer.');
    }
    failure.hidden = false;
    button.disabled = false;
});

/** @returns {Promise<string>} why it failed; empty if it did not */
async function logIn() {
    const answer = await fetch('login', {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify(Object.fromEntries(new FormData(form))),
    });
    return answer.ok ? '' : (await answer.json()).error.message;
}
