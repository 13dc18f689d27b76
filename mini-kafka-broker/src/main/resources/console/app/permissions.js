// @ts-check

/**
 * What the user may do, as `GET /session` says. Asking is no refusal, so it leaves nothing in the audit log. This only decides what is
 * offered: the broker checks each request.
 *
 * @typedef {'cluster' | 'topic' | 'group'} ResourceType
 * @typedef {[question: string, answer: (isAllowed: boolean) => void]} Question
 */

const VALID_MS = 5000;
const MOST_QUESTIONS = 100;
const MOST_QUERY_CHARS = 4000;

/** @type {Map<string, Promise<boolean>>} by question */
const answers = new Map();
/** @type {Question[]} */
const waiting = [];
let isUnrestricted = false;
let clearedMs = 0;

/**
 * @param {string} operation such as `WRITE`
 * @param {ResourceType} type
 * @param {string} [name] without it: with any resource of the type
 * @returns {Promise<boolean>} true if the broker does not say
 */
export async function may(operation, type, name) {
    if (isUnrestricted) return true;
    if (Date.now() - clearedMs > VALID_MS) {
        answers.clear();
        clearedMs = Date.now();
    }
    const question = String(new URLSearchParams({ may: `${operation}:${type.toUpperCase()}${name === undefined ? '' : `:${name}`}` }));
    const answer = answers.get(question) ?? new Promise((resolve) => {
        if (waiting.push([question, resolve]) === 1) queueMicrotask(askAll);
    });
    answers.set(question, answer);
    return answer;
}

/**
 * Hides an element unless the user may do this.
 *
 * @template {Element} E
 * @param {E} element
 * @param {string} operation
 * @param {ResourceType} type
 * @param {string} [name]
 */
export function offer(element, operation, type, name) {
    return offerIf(element, may(operation, type, name));
}

/**
 * @template {Element} E
 * @param {E} element
 * @param {Promise<boolean>} isAllowed
 */
export function offerIf(element, isAllowed) {
    element.setAttribute('data-offer', 'unknown');
    isAllowed.then((yes) => element.setAttribute('data-offer', yes ? 'yes' : 'no'));
    return element;
}

function askAll() {
    while (waiting.length > 0) {
        let chars = 0;
        const tooMany = waiting.findIndex(([question], i) => (chars += question.length + 1) > MOST_QUERY_CHARS || i === MOST_QUESTIONS);
        ask(waiting.splice(0, tooMany < 0 ? waiting.length : Math.max(1, tooMany)));
    }
}

/** @param {Question[]} some */
async function ask(some) {
    const session = await fetch(`session?${some.map(([question]) => question).join('&')}`).then((answer) => answer.json()).catch(() => ({}));
    isUnrestricted = session.unrestricted === true;
    some.forEach(([, answer], i) => answer(session.may?.[i] ?? true));
}
