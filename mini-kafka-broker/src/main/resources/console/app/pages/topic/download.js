// @ts-check
import { showDialog } from '../../components/dialog.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { fill, h, setText } from '../../dom.js';
import { bytes, count, counted } from '../../format.js';
import { readStream, streamPath } from '../../stream.js';
import { wholeRecord } from './browse.js';
import { FILES } from './files.js';

/** @typedef {import('../../stream.js').StreamRecord} StreamRecord */

const MOST_RECORDS = 10_000;
const MOST_BYTES = 32 * 1024 * 1024;
const LIMIT = `${count(MOST_RECORDS)} records or ${MOST_BYTES / 1024 / 1024} MiB`;

/**
 * @param {string} topic
 * @param {StreamRecord[]} shown
 * @param {() => Promise<Record<string, string>>} selection the parameters of a stream of all that the fields of the page select
 * @param {import('./view.js').View} view
 * @param {AbortSignal} pageSignal
 */
export function downloadDialog(topic, shown, selection, view, pageSignal) {
    const closed = new AbortController();
    const signal = AbortSignal.any([pageSignal, closed.signal]);
    const which = select([['shown', `the ${counted(shown.length, 'record')} shown`], ['all', 'all that match, oldest first']], { name: 'which' });
    const hint = h('span', {}, FILES.shown.hint);
    const kind = select(Object.entries(FILES).map(([name, { title }]) => [name, title]),
        { name: 'kind', onchange: () => setText(hint, FILES[kind.value].hint) });
    const status = h('div', { role: 'status' });
    const button = h('button', { type: 'submit', class: 'primary' }, 'Download');
    const dialog = showDialog(`Download records of ${topic}`, h('form', { class: 'stack', onsubmit: download },
        field('Records', which, `A file ends at ${LIMIT}. The command mini-kafka consume has no limit.`),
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
            const { records, isAll } = which.value === 'shown'
                ? { records: shown, isAll: true } : await matches(topic, await selection(), (text) => fill(status, text), signal);
            const lines = [];
            for (let size = 0; lines.length < records.length && size < MOST_BYTES;) {
                lines.push(new TextEncoder().encode(file.line(await wholeRecord(topic, records[lines.length], signal), view, topic)));
                size += lines[lines.length - 1].length;
            }
            signal.throwIfAborted();
            const content = new Blob([file.head(view), ...lines], { type: file.type });
            save(`${topic}.${file.ending}`, content);
            fill(status, `${counted(lines.length, 'record')} saved, ${bytes(content.size)}. `,
                !(isAll && lines.length === records.length) && h('p', { class: 'hint' }, 'There are more records than the limit allows.'));
        } catch (e) {
            if (!signal.aborted) fill(status, errorBox(/** @type {Error} */ (e)));
        }
        button.disabled = false;
    }
}

/**
 * @param {string} topic
 * @param {Record<string, string>} params
 * @param {(text: string) => void} tell
 * @param {AbortSignal} signal
 */
async function matches(topic, params, tell, signal) {
    /** @type {Map<string, StreamRecord>} by position, since a stream that breaks can repeat records */
    const records = new Map();
    const full = new AbortController();
    let failure;
    let size = 0;
    tell('Reading…');
    await readStream(streamPath(topic, { ...params, limit: '' }), {
        record: (record) => {
            if (records.size === MOST_RECORDS || size >= MOST_BYTES) return full.abort();
            records.set(`${record.partition}:${record.offset}`, record);
            size += record.size ?? JSON.stringify(record).length;
        },
        progress: (p) => tell(`${count(p.scanned)} records searched, ${count(p.matched)} found.`),
        failed: (error) => (failure = error),
    }, AbortSignal.any([signal, full.signal]));
    if (failure) throw failure;
    return { records: [...records.values()], isAll: !full.signal.aborted };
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
