// @ts-check
/**
 * Elements, built by function. A string is only ever a text node: what a record holds cannot become markup, whatever it
 * looks like, since nothing here parses HTML. Characters that are invisible or change the writing direction are shown escaped, in
 * texts and in labels. Form fields keep the exact text.
 *
 * @typedef {Node | string | number | null | undefined | false} Piece
 * @typedef {Piece | Child[]} Child
 */

/** These are properties of form fields whose attribute only sets what they begin with. */
const PROPERTIES = new Set(['value', 'checked', 'selected', 'disabled', 'hidden', 'open', 'htmlFor', 'indeterminate']);

/** The attributes that people read or hear. */
const LABELS = new Set(['title', 'aria-label', 'placeholder', 'alt', 'data-title']);

/** The elements that show names and other texts of one line. In all others, line breaks and tabs stay as they are. */
const ONE_LINE = new Set(['A', 'BUTTON', 'CODE', 'H1', 'H2', 'H3', 'OPTION', 'STRONG', 'TD', 'TH']);

const UNSAFE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;
const UNSAFE_IN_LINES = /(?![\t\n]|\r\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** @type {Record<string, string>} */
const SHORT_ESCAPES = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/**
 * Escapes control and format characters as the command line does: `\n`, `\x1b`, `\u202e`.
 *
 * @param {string} text
 */
export function escaped(text) {
    return text.replace(UNSAFE, escapeOf);
}

/** @param {string} character */
function escapeOf(character) {
    return SHORT_ESCAPES[character] ?? character.split('').map((unit) => {
        const hex = unit.charCodeAt(0).toString(16);
        return hex.length <= 2 ? `\\x${hex.padStart(2, '0')}` : `\\u${hex.padStart(4, '0')}`;
    }).join('');
}

/**
 * @param {Node} parent
 * @param {string} text
 */
function shownIn(parent, text) {
    if (parent.nodeName === 'TEXTAREA') return text;
    return ONE_LINE.has(parent.nodeName) ? escaped(text) : text.replace(UNSAFE_IN_LINES, escapeOf);
}

/**
 * @param {string} tag
 * @param {Record<string, any>} [props] attributes; `onclick` and the like take functions; false and null are left out
 * @param {...Child} children
 * @returns {any} the element; the caller knows which kind
 */
export function h(tag, props, ...children) {
    const element = document.createElement(tag);
    for (const [name, value] of Object.entries(props ?? {})) {
        if (value === null || value === undefined || value === false) continue;
        if (name.startsWith('on')) {
            element.addEventListener(name.slice(2), value);
        } else if (PROPERTIES.has(name)) {
            /** @type {any} */ (element)[name] = value;
        } else if (LABELS.has(name)) {
            setLabel(element, name, String(value));
        } else {
            element.setAttribute(name, value === true ? '' : String(value));
        }
    }
    append(element, children);
    return element;
}

/**
 * @param {Node} parent
 * @param {Child[]} children
 */
function append(parent, children) {
    for (const child of children) {
        if (Array.isArray(child)) {
            append(parent, child);
        } else if (child instanceof Node) {
            parent.appendChild(child);
        } else if (child !== null && child !== undefined && child !== false) {
            parent.appendChild(document.createTextNode(shownIn(parent, String(child))));
        }
    }
}

/**
 * Replaces all that is in an element.
 *
 * @param {Element} element
 * @param {...Child} children
 */
export function fill(element, ...children) {
    element.textContent = '';
    append(element, children);
}

/**
 * Sets a text only where it differs, so that what is selected or spoken stays when a page is refreshed.
 *
 * @param {Node} node
 * @param {string} text
 */
export function setText(node, text) {
    const shown = shownIn(node, text);
    if (node.textContent !== shown) node.textContent = shown;
}

/**
 * @param {Element} element
 * @param {string} name of an attribute that people read or hear, such as `title`
 * @param {string} text
 */
export function setLabel(element, name, text) {
    element.setAttribute(name, escaped(text));
}

/** @param {string} text the title of the browser's tab */
export function setPageTitle(text) {
    document.title = escaped(text);
}
