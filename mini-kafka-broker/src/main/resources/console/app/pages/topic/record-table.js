// @ts-check
import { sizeOf } from '../../byte-strings.js';
import { byteView } from '../../components/byte-view.js';
import { code } from '../../components/code.js';
import { decodedOf } from '../../decode.js';
import { escaped, fill, h } from '../../dom.js';
import { bytes, count, time } from '../../format.js';
import { oneLine, previewOf } from '../../forms.js';
import { withCharacters } from '../../json.js';
import { headerText, headersView } from './headers.js';
import { fieldsOf } from './view.js';

/**
 * Records, of which each opens to all that is in it. It keeps a bounded number; who adds more at one end loses those at the
 * other.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {import('../../stream.js').TransactionEnd} TransactionEnd
 * @typedef {import('./view.js').View} View
 * @typedef {(record: StreamRecord) => import('../../dom.js').Child} Actions what can be done with a record that is open
 */

const PREVIEW_CHARS = 320;

/**
 * @param {string} caption
 * @param {number} most rows
 * @param {Actions} actions
 */
export function recordTable(caption, most, actions) {
    /** @type {WeakMap<Element, StreamRecord>} */
    const shown = new WeakMap();
    /** @type {View} */
    let view = { key: '', value: '', columns: [] };
    /** @type {RegExp | undefined} */
    let pattern;
    const head = h('tr', {});
    /** @type {HTMLElement} */
    const body = h('tbody', {});
    const table = h('table', { class: 'records cards' }, h('caption', { class: 'offscreen' }, caption), h('thead', {}, head), body);
    const all = () => [...body.children].flatMap((tr) => shown.get(tr) ?? []);
    /** @param {StreamRecord} record */
    function rowOf(record) {
        const tr = row(record, view, actions, pattern);
        shown.set(tr, record);
        return tr;
    }
    return {
        /** @type {HTMLElement} */
        root: h('div', { class: 'scroll', role: 'region', 'aria-label': caption, tabindex: '0' }, table),
        most,
        all,
        clear: () => fill(body),
        /** @param {RegExp} [searched] is marked in the records to come */
        mark: (searched) => (pattern = searched),
        /** @param {View} chosen for the records that are there, and those to come */
        use: (chosen) => {
            view = chosen;
            const th = (/** @type {string} */ title, kind = title.toLowerCase()) => h('th', { scope: 'col', class: kind, title }, title);
            fill(head, ['Partition', 'Offset', 'Time', 'Key'].map((title) => th(title)),
                view.columns.map(({ title }) => th(title, 'chosen')), th('Value'), th('Headers'));
            table.style.setProperty('--chosen', view.columns.length);
            fill(body, all().map(rowOf));
        },
        /** @param {StreamRecord[]} records below those that are there */
        append: (records) => {
            body.append(...records.slice(-most).map(rowOf));
            while (rows(body) > most) removeRow(body.firstElementChild);
        },
        /** @param {StreamRecord[]} records in place of those that are there. One that was there before stays open */
        replace: (records) => {
            const wanted = new Set(records);
            const kept = new Map();
            for (const tr of [...body.children]) {
                const record = shown.get(tr);
                if (record && wanted.has(record) && tr.getAttribute('data-transaction') === (record.transaction ?? null)) kept.set(record, tr);
                else if (record) removeRow(tr);
            }
            /** @type {Element | null} */
            let next = null;
            for (const record of [...records].reverse()) next = kept.get(record) ?? body.insertBefore(rowOf(record), next);
        },
        /** @param {StreamRecord[]} records above those that are there: the last one comes first */
        prepend: (records) => {
            body.prepend(...records.slice(-most).reverse().map(rowOf));
            while (rows(body) > most) removeRow(lastRow(body));
        },
        /**
         * @param {(record: StreamRecord) => boolean} isGone
         * @returns {number} how many it has removed
         */
        remove: (isGone) => {
            const gone = [...body.children].filter((tr) => shown.has(tr) && isGone(/** @type {StreamRecord} */ (shown.get(tr))));
            gone.forEach(removeRow);
            return gone.length;
        },
        /** @param {TransactionEnd[]} ends in their order, of transactions whose records may be shown as open */
        endTransactions: (ends) => {
            for (const tr of /** @type {NodeListOf<HTMLElement>} */ (body.querySelectorAll('tr[data-transaction=open]'))) {
                const end = ends.find((e) => tr.dataset.producer === `${e.partition}:${e.producerId}`);
                if (!end) continue;
                endTransaction(tr, end.committed);
                /** @type {StreamRecord} */ (shown.get(tr)).transaction = tr.dataset.transaction;
            }
        },
        /** @param {string} id `PARTITION:OFFSET` of the record to mark and open, if it is shown */
        open: (id) => {
            const tr = [...body.children].find((each) => each.getAttribute('data-record') === id);
            tr?.setAttribute('aria-current', 'true');
            tr?.querySelector('button')?.click();
        },
        count: () => rows(body),
    };
}

/** @param {HTMLElement} body */
function rows(body) {
    return body.childElementCount - body.getElementsByClassName('details').length;
}

/** @param {HTMLElement} body */
function lastRow(body) {
    const last = body.lastElementChild;
    return last?.classList.contains('details') ? last.previousElementSibling : last;
}

/** @param {Element | null} tr with its details, if they are open */
function removeRow(tr) {
    if (tr?.nextElementSibling?.classList.contains('details')) tr.nextElementSibling.remove();
    tr?.remove();
}

/**
 * @param {StreamRecord} record
 * @param {View} view
 * @param {Actions} actions
 * @param {RegExp} [pattern]
 */
function row(record, view, actions, pattern) {
    const { partition, offset, timestamp, key, value, headers, transaction, producerId } = record;
    const button = h('button', {
        type: 'button', class: 'expand', 'aria-expanded': 'false', 'aria-label': `Record at offset ${count(offset)} of partition ${partition}`,
        onclick: toggle,
    }, count(offset));
    const shown = (/** @type {'key' | 'value'} */ part, /** @type {number} */ most) => {
        const { text, language } = previewOf(record[part], most, decodedOf(record, part), view[part], pattern);
        return code(text, language, record[part] === null ? undefined : pattern);
    };
    const tr = h('tr', {
        onclick: (/** @type {Event} */ event) => event.target !== button && getSelection()?.isCollapsed && toggle(),
        'data-record': `${partition}:${offset}`, 'data-transaction': transaction, 'data-producer': `${partition}:${producerId}`,
    },
        h('td', { class: 'num', 'data-title': 'Partition' }, partition),
        h('td', { class: 'num', 'data-title': 'Offset' }, button),
        h('td', { class: 'time', 'data-title': 'Time' }, time(timestamp)),
        h('td', { class: key === null ? 'none' : 'mono', 'data-title': 'Key' }, shown('key', 60)),
        fieldsOf(record, view.columns, view).map((field, i) => h('td', { class: 'chosen mono', 'data-title': view.columns[i].title },
            oneLine(field?.isJson ? withCharacters(field.text) : field?.text ?? '', 60))),
        h('td', { class: `value ${value === null ? 'none' : 'mono'}`, 'data-title': 'Value' },
            transaction && transactionBadge(transaction),
            record.truncated ? tooLong(record) : shown('value', PREVIEW_CHARS)),
        h('td', { class: 'headers', 'data-title': 'Headers' }, headers?.length > 0 ? code(headersOf(headers), 'text', pattern) : ''));
    function toggle() {
        const open = button.getAttribute('aria-expanded') === 'true';
        button.setAttribute('aria-expanded', String(!open));
        if (open) tr.nextElementSibling?.remove();
        else tr.after(h('tr', { class: 'details' }, h('td', { colspan: tr.cells.length }, details(record, view, actions, pattern))));
    }
    return tr;
}

/** @param {string} transaction what became of the record's transaction: `open` or `aborted` */
function transactionBadge(transaction) {
    return h('span', { class: 'badge', 'data-kind': transaction === 'open' ? 'warn' : 'plain' },
        transaction === 'open' ? 'open transaction' : transaction);
}

/**
 * @param {HTMLElement} tr
 * @param {boolean} committed
 */
function endTransaction(tr, committed) {
    const badge = tr.getElementsByClassName('badge')[0];
    if (committed) {
        delete tr.dataset.transaction;
        badge.remove();
    } else {
        tr.dataset.transaction = 'aborted';
        badge.replaceWith(transactionBadge('aborted'));
    }
}

/** @param {StreamRecord['headers']} headers in a line */
function headersOf(headers) {
    const text = headers.slice(0, 4).map((header) => `${escaped(header.key.slice(0, 40))}: ${headerText(header, 40)}`).join(' · ');
    return headers.length > 4 ? `${text} · …` : text;
}

/** @param {StreamRecord} record that comes without its content */
function tooLong({ size = 0 }) {
    return `too long to show: ${bytes(size)}`;
}

/**
 * @param {StreamRecord} record
 * @param {View} view
 * @param {Actions} actions
 * @param {RegExp} [pattern]
 */
function details(record, view, actions, pattern) {
    const { partition, offset, timestamp, key, value, headers, truncated } = record;
    const sizes = truncated ? tooLong(record) : `key ${bytes(sizeOf(key))}, value ${bytes(sizeOf(value))}`;
    return [
        h('div', { class: 'bar' },
            h('p', { class: 'note grow' }, `Partition ${partition}, offset ${offset}, ${time(timestamp)} (${timestamp}), ${sizes}`),
            actions(record)),
        record.reason && h('p', { class: 'note' }, `Not read by a schema: ${record.reason}`),
        !truncated && [byteView('Key', key, record.decodedKey, view.key, pattern), byteView('Value', value, record.decodedValue, view.value, pattern)],
        headers?.length > 0 && headersView(headers, pattern),
    ];
}
