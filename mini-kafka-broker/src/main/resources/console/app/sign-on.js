// @ts-check
/**
 * What the browser remembers about single sign-on, while it is away at the identity provider and between sessions. It is no secret.
 * If the browser refuses storage, users have to click for each session, and begin at the overview.
 */

const PAGE = 'minikafka.signOn.page';
const RENEW = 'minikafka.signOn.renew';
/** Shared by all tabs, so that none renews a session that another has ended. Consoles of one host differ in their paths. */
const LOGGED_OUT = `minikafka.signOn.loggedOut ${new URL('.', location.href).pathname}`;

/** @param {() => string | null | void} action */
function stored(action) {
    try {
        return action() ?? '';
    } catch {
        return '';
    }
}

/** @param {string} key of a value of this tab, which is then removed */
function take(key) {
    const value = stored(() => sessionStorage.getItem(key));
    stored(() => sessionStorage.removeItem(key));
    return value;
}

/** @param {string} hash the page to which this tab returns */
export function keepPage(hash) {
    stored(() => sessionStorage.setItem(PAGE, hash));
}

/** @returns {string} empty, or it begins with # */
export function takePage() {
    return take(PAGE);
}

/** @param {boolean} isSignOn whether the console's session is one of single sign-on */
export function noteSession(isSignOn) {
    take(RENEW);
    if (!isSignOn) return;
    stored(() => sessionStorage.setItem(RENEW, 'yes'));
    stored(() => localStorage.removeItem(LOGGED_OUT));
}

export function noteLogout() {
    stored(() => localStorage.setItem(LOGGED_OUT, 'yes'));
}

export function hasLoggedOut() {
    return stored(() => localStorage.getItem(LOGGED_OUT)) !== '';
}

/** Whether this tab's session has expired, and may be renewed without a click. It is true only once, so a failure causes no loop. */
export function takeRenewal() {
    return take(RENEW) !== '' && !hasLoggedOut();
}
