// @ts-check
import { noteSession } from './sign-on.js';

/**
 * Who is logged in, as `GET /session` says.
 *
 * @typedef {{principal: string, cookie: boolean, groups?: string[], signOnEndsMs?: number}} Session `cookie`: whether he logged
 *   in on the console's page
 */

const NOBODY = 'User:ANONYMOUS';

/** The user's name; empty if the broker has no logins. */
let user = '';
/** @type {Promise<unknown> | undefined} */
let loading;

export function currentUser() {
    return user;
}

/** Like {@link currentUser}, but it waits for the broker's answer. */
export async function hasLogins() {
    await loading;
    return user !== '';
}

/**
 * Asks the broker. While it does not answer, nobody is logged in.
 *
 * @returns {Promise<{user: string, canLogOut: boolean, about: string}>}
 */
export function loadSession() {
    const session = readSession();
    loading = session.catch(() => {});
    return session;
}

async function readSession() {
    const answer = await fetch('session');
    if (answer.status === 401) await toLogin();
    /** @type {Session} */
    const { principal, cookie, groups = [], signOnEndsMs } = await answer.json();
    user = principal === NOBODY ? '' : nameOf(principal);
    noteSession(signOnEndsMs !== undefined);
    const about = [
        groups.length > 0 ? `Groups: ${groups.map((group) => group.replace(/^Group:/, '')).join(', ')}.` : '',
        signOnEndsMs === undefined ? '' : `The session is renewed at ${new Date(signOnEndsMs).toLocaleTimeString()}.`,
    ];
    return { user, canLogOut: cookie, about: about.join(' ').trim() };
}

export async function logOut() {
    await fetch('logout', { method: 'POST' });
    await toLogin();
}

/**
 * Shows the page on which users log in, and which leads back here.
 *
 * @returns {Promise<never>} never completes: this page is over
 */
export function toLogin() {
    location.replace(`login${location.hash}`);
    return new Promise(() => {});
}

/** @param {string} principal such as `User:ann` */
export function nameOf(principal) {
    return principal.replace(/^User:/, '');
}
