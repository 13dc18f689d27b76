// @ts-check
import { fill, h, setText } from '../dom.js';
import { count } from '../format.js';

/**
 * A table whose rows are kept by key while it is refreshed, so that focus, selection and what is open in it stay. Cells
 * change only where their text does. It shows so many rows, says how many more there are, and has a filter.
 *
 * @template Row
 * @typedef {{
 *   title: string,
 *   text?: (row: Row) => string,
 *   create?: (row: Row) => import('../dom.js').Child,
 *   update?: (cell: HTMLElement, row: Row) => void,
 *   sort?: (row: Row) => number | string,
 *   find?: (row: Row) => string,
 *   numeric?: boolean,
 *   wide?: boolean,
 * }} Column `text` is what a cell says; or `create` makes what it holds, once for each row, and `update` changes it each time.
 *   A wide one takes what width is left. The filter searches `find`, or else `text` or `sort`
 */

const MOST_ROWS = 200;
const MORE_ROWS = 500;
const NATURAL_ORDER = new Intl.Collator('en', { numeric: true });
const MOST_WITHOUT_FILTER = 12;

/**
 * @template Row
 * @param {{caption: string, columns: Column<Row>[], key: (row: Row) => string, empty: string, cards?: boolean,
 *   most?: number, filter?: string | false}} options `cards`: on a narrow page each row is a card instead. `filter` is the label of a
 *   filter that is always shown, or false for none; by default, a long table gets one
 */
export function table({ caption, columns, key, empty, cards = false, most = MOST_ROWS, filter }) {
    /** @type {Map<string, {tr: HTMLElement, cells: HTMLElement[]}>} */
    const shown = new Map();
    /** @type {Row[]} */
    let rows = [];
    let sortedBy = -1;
    let descending = false;

    const heads = columns.map((column, i) => h('th', { scope: 'col', class: kind(column) },
        column.sort ? h('button', { type: 'button', class: 'sort', onclick: () => sortBy(i) }, column.title) : column.title));
    const body = h('tbody', {});
    const note = h('p', { class: 'note' });
    const label = filter || `Filter: ${caption}`;
    const wanted = h('input', { type: 'search', name: 'find', placeholder: filter || 'Filter', 'aria-label': label, oninput: () => update(rows) });
    const bar = h('div', { class: 'bar', hidden: !filter }, wanted);
    const more = h('button', { type: 'button', class: 'quiet', hidden: true, onclick: showMore }, 'Show more');
    const root = h('div', {},
        filter !== false && bar,
        h('div', { class: 'scroll', role: 'region', 'aria-label': caption, tabindex: '0' },
            h('table', { class: cards ? 'cards' : null },
                h('caption', { class: 'offscreen' }, caption), h('thead', {}, h('tr', {}, heads)), body)),
        h('div', { class: 'rest' }, note, more));

    function showMore() {
        most += MORE_ROWS;
        update(rows);
    }

    /** @returns {Row[]} those that have all words of the filter in their key or columns */
    function matching() {
        const words = wanted.value.toLowerCase().match(/\S+/g) ?? [];
        return words.length === 0 ? rows : rows.filter((row) => {
            const text = [key(row), ...columns.map((column) => column.numeric ? '' : (column.find ?? column.text ?? column.sort)?.(row))].join('\n');
            return words.every((/** @type {string} */ word) => text.toLowerCase().includes(word));
        });
    }

    /** @param {number} i */
    function sortBy(i) {
        descending = sortedBy === i ? !descending : columns[i].numeric === true;
        sortedBy = i;
        heads.forEach((head, j) => j === i
            ? head.setAttribute('aria-sort', descending ? 'descending' : 'ascending')
            : head.removeAttribute('aria-sort'));
        update(rows);
    }

    /** @param {Row[]} found */
    function sorted(found) {
        const by = columns[sortedBy]?.sort;
        if (!by) return found;
        const sign = descending ? -1 : 1;
        return [...found].sort((a, b) => sign * compare(by(a), by(b)));
    }

    /** @param {Row[]} newRows */
    function update(newRows) {
        rows = newRows;
        const found = matching();
        const visible = sorted(found).slice(0, most);
        const keys = new Set(visible.map(key));
        for (const [id, { tr }] of shown) {
            if (!keys.has(id)) {
                tr.remove();
                shown.delete(id);
            }
        }
        visible.forEach((row, i) => {
            let entry = shown.get(key(row));
            if (!entry) {
                const cells = columns.map((column) => h('td', { class: kind(column), 'data-title': column.title },
                    column.create?.(row)));
                entry = { tr: h('tr', { 'data-key': key(row) }, cells), cells };
                shown.set(key(row), entry);
            }
            columns.forEach((column, j) => {
                const cell = /** @type {{cells: HTMLElement[]}} */ (entry).cells[j];
                if (column.text) setText(cell, column.text(row));
                column.update?.(cell, row);
            });
            if (body.children[i] !== entry.tr) body.insertBefore(entry.tr, body.children[i] ?? null);
        });
        if (rows.length > MOST_WITHOUT_FILTER) bar.hidden = false;
        more.hidden = found.length <= most;
        fill(note, rows.length === 0 ? empty : found.length === 0 ? 'Nothing matches the filter.'
            : found.length > most && `… and ${count(found.length - most)} more.`);
    }
    return { /** @type {HTMLElement} */ root, update };
}

/** @param {Column<any>} column */
function kind(column) {
    return column.numeric ? 'num' : column.wide ? 'wide' : null;
}

/**
 * @param {number | string} a
 * @param {number | string} b
 */
function compare(a, b) {
    return typeof a === 'number' && typeof b === 'number' ? a - b : NATURAL_ORDER.compare(String(a), String(b));
}
