// @ts-check
import { h } from '../dom.js';

/**
 * JSON and Protobuf in colours, with blocks that fold, and with the matches of a search marked. The text stays as it is, and may be cut
 * off anywhere.
 *
 * @typedef {'json' | 'protobuf' | 'text'} Language
 * @typedef {[start: number, end: number]} Match
 */

/** A longer text would need too many elements. */
const MOST_COLOURED_CHARS = 200_000;
const DEEPEST_FOLD = 32;
const MOST_MATCHES = 1000;
const STRING = String.raw`"[^"\\\n]*(?:\\.[^"\\\n]*)*`;
const SHARED = String.raw`(?<string>${STRING}"?)|(?<number>-?\b\d[\w.+-]*)|(?<open>[[{])|(?<close>[\]}])`;
const KEYWORDS = 'syntax|edition|package|import|option|message|enum|oneof|repeated|optional|required|reserved|map|service|rpc|true|false';
/** The name of a group is the kind of its token. */
const TOKENS = {
    json: new RegExp(String.raw`(?<name>${STRING}"(?=\s*:))|(?<word>\b(?:true|false|null)\b)|${SHARED}`, 'g'),
    protobuf: new RegExp(String.raw`(?<comment>//.*|/\*[^]*?(?:\*/|$))|(?<word>\b(?:${KEYWORDS})\b)|${SHARED}`, 'g'),
    text: null,
};

/**
 * @param {string} text to search for
 * @param {boolean} matchCase
 * @returns {RegExp | undefined} for {@link code}
 */
export function patternOf(text, matchCase) {
    return text === '' ? undefined : new RegExp(text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'), matchCase ? 'gu' : 'giu');
}

/**
 * @param {string} text
 * @param {Language} language
 * @param {RegExp} [pattern] what to mark
 * @returns {HTMLElement}
 */
export function code(text, language, pattern) {
    const marked = marker(text, pattern);
    /** @type {HTMLElement[]} the whole, and the blocks that are open */
    const open = [h('span', {})];
    const add = (/** @type {import('../dom.js').Child} */ child, kind = '') => open[open.length - 1].append(h('span', { class: kind || null }, child));
    const tokens = text.length > MOST_COLOURED_CHARS ? null : TOKENS[language];
    /** @type {boolean[]} for each open bracket, whether it folds */
    const folds = [];
    let at = 0;
    for (const token of tokens ? text.matchAll(tokens) : []) {
        const end = token.index + token[0].length;
        const kind = Object.entries(token.groups ?? {}).find(([, value]) => value !== undefined)?.[0];
        if (kind === 'open') {
            folds.push(text[end] === '\n' && open.length <= DEEPEST_FOLD);
            if (!folds.at(-1)) continue;
            add(marked(at, end));
            const block = h('span', {});
            open[open.length - 1].append(foldButton(block), block);
            open.push(block);
            at = end;
        } else if (kind === 'close') {
            if (!folds.pop()) continue;
            add(marked(at, token.index));
            open.pop();
            at = token.index;
        } else {
            add(marked(at, token.index));
            add(marked(token.index, end), `token-${kind}`);
            at = end;
        }
    }
    add(marked(at, text.length));
    return open[0];
}

/**
 * @param {string} text
 * @param {RegExp} [pattern]
 * @returns {(from: number, to: number) => import('../dom.js').Child} a part of the text; the parts must be asked for in their order
 */
function marker(text, pattern) {
    /** @type {Match[]} */
    const matches = [];
    for (const match of pattern ? text.matchAll(pattern) : []) {
        if (matches.push([match.index, match.index + match[0].length]) === MOST_MATCHES) break;
    }
    return (from, to) => {
        const pieces = [];
        let at = from;
        while (at < to && matches.length > 0 && matches[0][0] < to) {
            const [start, end] = [Math.max(at, matches[0][0]), Math.min(to, matches[0][1])];
            pieces.push(text.slice(at, start), h('mark', {}, text.slice(start, end)));
            at = end;
            if (end === matches[0][1]) matches.shift();
        }
        return [pieces, text.slice(at, to)];
    };
}

/** @param {HTMLElement} block */
function foldButton(block) {
    const onclick = () => {
        block.hidden = !block.hidden;
        button.setAttribute('aria-expanded', String(!block.hidden));
    };
    const button = h('button', { type: 'button', class: 'fold', 'aria-label': 'Members', 'aria-expanded': 'true', onclick });
    return button;
}
