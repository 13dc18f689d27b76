// @ts-check
import { showDialog } from '../../components/dialog.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { table } from '../../components/table.js';
import { fill, h } from '../../dom.js';
import { count, counted } from '../../format.js';
import { oneLine } from '../../forms.js';
import { CSV_TYPE, DIALECTS, csvHead, csvRow, fieldCell } from './csv.js';
import { save } from './download.js';
import { untestedText } from './filter.js';
import { Tally, groupingBy } from './tally.js';
import { PARTS, suggestedPaths } from './view.js';

/** @typedef {import('./tally.js').Row} Row */

const SHOWN_ROWS = 100;
const SHOWN_CHARS = 200;

/**
 * @param {string} topic
 * @param {import('../../stream.js').StreamRecord[]} shown their fields are suggested
 * @param {() => Promise<Record<string, string>>} selection the parameters of a stream of all that the fields of the page select
 * @param {import('./view.js').View} view
 * @param {AbortSignal} pageSignal
 */
export function countDialog(topic, shown, selection, view, pageSignal) {
    const by = h('input', {
        type: 'text', name: 'by', class: 'mono', list: 'count-paths', placeholder: 'value.country', autofocus: true,
        autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
    });
    const result = h('div', { id: 'counts', class: 'stack' });
    let work = new AbortController();
    const dialog = showDialog(`Count records of ${topic}`, h('form', { class: 'stack', onsubmit: run },
        h('p', {}, 'This counts all committed records that Partition, From, Search and Where select.'),
        field('By', by, 'A field, or a part of the record such as key or partition. Leave it empty for the total.'),
        h('datalist', { id: 'count-paths' }, [...suggestedPaths(shown), ...PARTS].map((value) => h('option', { value }))),
        result,
        h('footer', {}, h('span', { class: 'grow' }),
            h('button', { type: 'button', onclick: () => dialog.close() }, 'Close'),
            h('button', { type: 'submit', class: 'primary' }, 'Count'))));
    dialog.addEventListener('close', () => work.abort());

    /** @param {Event} event */
    async function run(event) {
        event.preventDefault();
        work.abort();
        work = new AbortController();
        const signal = AbortSignal.any([pageSignal, work.signal]);
        const title = by.value.trim();
        const progress = h('p', {}, 'Counting…');
        fill(result, progress);
        let timer = 0;
        try {
            const tally = new Tally(title === '' ? null : groupingBy(title, view));
            timer = setInterval(() => fill(progress, `Counting… ${count(tally.total)} so far.`), 250);
            await tally.read(topic, await selection(), signal);
            const rows = tally.rows();
            fill(result, summary(tally, title, rows), rows.length > 0 && [countsTable(title, rows, tally.total), saveBar(topic, title, rows)]);
        } catch (e) {
            if (!signal.aborted) fill(result, errorBox(/** @type {Error} */ (e)));
        } finally {
            clearInterval(timer);
        }
    }
}

/**
 * @param {Tally} tally
 * @param {string} title
 * @param {Row[]} rows
 */
function summary({ total, missing, hasGap, progress }, title, rows) {
    const hints = [
        total > 0 && missing === total && `No record has ${title}.`,
        hasGap && 'Some records were deleted before they could be counted.',
        progress && untestedText(progress),
    ].filter(Boolean);
    return [
        h('p', { role: 'status' }, h('strong', {}, hasGap || progress?.skipped ? 'At least ' : '', counted(total, 'record')), rows.length > 0 && ` with ${counted(rows.length, 'value')}`),
        hints.length > 0 && h('p', { class: 'hint' }, hints.join(' ')),
    ];
}

/** @param {Row} row */
function valueText({ field: { text, isJson } }) {
    return text === '' || (text === 'null' && !isJson) ? `"${text}"` : oneLine(text, SHOWN_CHARS);
}

/**
 * @param {string} title
 * @param {Row[]} rows
 * @param {number} total
 */
function countsTable(title, rows, total) {
    /** @type {import('../../components/table.js').Column<Row>[]} */
    const columns = [
        { title: 'Value', wide: true, text: valueText, sort: (row) => row.field.text },
        { title: 'Records', numeric: true, text: (row) => count(row.records), sort: (row) => row.records },
        { title: 'Share', numeric: true, text: (row) => `${(100 * row.records / total).toFixed(1)} %` },
    ];
    const counts = table({ caption: `Records by ${title}`, columns, key: ({ field: { text, isJson } }) => text === 'null' ? `${isJson}\0` : text, empty: '', most: SHOWN_ROWS });
    counts.update(rows);
    return counts.root;
}

/**
 * @param {string} topic
 * @param {string} title
 * @param {Row[]} rows
 */
function saveBar(topic, title, rows) {
    const kind = select(Object.entries(DIALECTS).map(([name, dialect]) => [name, dialect.title]), { name: 'kind', 'aria-label': 'File' });
    const onclick = () => {
        const dialect = DIALECTS[kind.value];
        const lines = rows.map((row) => csvRow([fieldCell(row.field, dialect), row.records], dialect));
        save(`${topic}-counts.csv`, new Blob([csvHead([title, 'count'], dialect), lines.join('')], { type: CSV_TYPE }));
    };
    return h('div', { class: 'bar' }, h('div', { class: 'grow' }, kind), h('button', { type: 'button', id: 'save-counts', onclick }, 'Download'));
}
