// @ts-check
import { showDialog } from '../../components/dialog.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { decode } from '../../decode.js';
import { fill, h, setText } from '../../dom.js';
import { bytes, count, counted } from '../../format.js';
import { unreadableText } from '../../outages.js';
import { wholeRecord } from './browse.js';
import { FILES } from './files.js';

/**
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {(pageSize: number, signal: AbortSignal) => Promise<{browser: import('./browse.js').Browser, page: StreamRecord[]}>} Selection
 *   reads the first page of all that the fields of the page select, from the oldest on
 */

const PAGE = 1000;
const MOST_RECORDS = 10_000;
const MOST_BYTES = 32 * 1024 * 1024;
const LIMIT = `${count(MOST_RECORDS)} records or ${MOST_BYTES / 1024 / 1024} MiB`;

/**
 * @param {string} topic
 * @param {StreamRecord[]} shown
 * @param {Selection} selection
 * @param {import('./view.js').View} view
 * @param {AbortSignal} pageSignal
 */
export function downloadDialog(topic, shown, selection, view, pageSignal) {
    const closed = new AbortController();
    const signal = AbortSignal.any([pageSignal, closed.signal]);
    const committed = shown.filter((record) => !record.transaction);
    const which = select([['all', 'all that match, oldest first'], ['shown', `only the ${counted(committed.length, 'record')} shown`]], { name: 'which' });
    const hint = h('span', {}, FILES.shown.hint);
    const kind = select(Object.entries(FILES).map(([name, { title }]) => [name, title]),
        { name: 'kind', onchange: () => setText(hint, FILES[kind.value].hint) });
    const status = h('div', { role: 'status' });
    const button = h('button', { type: 'submit', class: 'primary' }, 'Download');
    const dialog = showDialog(`Download records of ${topic}`, h('form', { class: 'stack', onsubmit: download },
        field('Records', which, `A file has only committed records, and ends at ${LIMIT}. The command mini-kafka consume has no limit.`),
        field('File', kind, hint),
        status,
        h('footer', {}, h('span', { class: 'grow' }), h('button', { type: 'button', onclick: () => dialog.close() }, 'Close'), button)));
    dialog.addEventListener('close', () => closed.abort());

    /** @param {Event} event */
    async function download(event) {
        event.preventDefault();
        button.disabled = true;
        try {
            const file = FILES[kind.value];
            const { records, isAll, isSure, hasGap } = which.value === 'shown'
                ? { records: committed, isAll: true, isSure: true, hasGap: false }
                : await matches(topic, selection, (text) => fill(status, text), signal);
            const lines = [];
            for (let size = 0; lines.length < records.length && size < MOST_BYTES;) {
                lines.push(new TextEncoder().encode(file.line(await wholeRecord(topic, records[lines.length], signal), view, topic)));
                size += lines[lines.length - 1].length;
            }
            signal.throwIfAborted();
            const content = new Blob([file.head(view), ...lines], { type: file.type });
            save(`${topic}.${file.ending}`, content);
            fill(status, `${counted(lines.length, 'record')} saved, ${bytes(content.size)}. `,
                !(isAll && lines.length === records.length) && h('p', { class: 'hint' }, 'There are more records than the limit allows.'),
                hasGap && h('p', { class: 'hint' }, 'Some records were deleted before they could be read.'),
                !isSure && h('p', { class: 'hint' }, 'Some records may be missing, because the filter could not test them.'));
        } catch (e) {
            if (!signal.aborted) fill(status, errorBox(/** @type {Error} */ (e)));
        }
        button.disabled = false;
    }
}

/**
 * @param {string} topic
 * @param {Selection} selection
 * @param {(text: string) => void} tell
 * @param {AbortSignal} signal
 */
async function matches(topic, selection, tell, signal) {
    tell('Reading…');
    const { browser, page } = await selection(PAGE, signal);
    if (browser.unreadable.length > 0) throw new Error(`${unreadableText(topic, browser.unreadable)}. Choose a partition that can be read.`);
    const records = [...page];
    let size = JSON.stringify(page).length;
    while (browser.hasMore && records.length <= MOST_RECORDS && size < MOST_BYTES) {
        tell(`${counted(records.length, 'record')} read…`);
        const next = await browser.more();
        records.push(...next);
        size += JSON.stringify(next).length;
    }
    const isAll = !browser.hasMore && records.length <= MOST_RECORDS;
    records.splice(MOST_RECORDS);
    await decode(records, signal);
    return { records, isAll, isSure: !browser.hasUntested, hasGap: browser.gaps.length > 0 };
}

/**
 * @param {string} name
 * @param {Blob} content
 */
export function save(name, content) {
    const href = URL.createObjectURL(content);
    h('a', { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
