// @ts-check
import { call, curlOfStream } from '../../api.js';
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { panel } from '../../components/panel.js';
import { decode } from '../../decode.js';
import { fill, h, setText } from '../../dom.js';
import { count, counted, duration } from '../../format.js';
import { isOffline } from '../../outages.js';
import { offer } from '../../permissions.js';
import { poll } from '../../poll.js';
import { link, remember } from '../../router.js';
import { onSamples } from '../../samples.js';
import { streamPath } from '../../stream.js';
import { Browser, logStarts, wholeRecord } from './browse.js';
import { countDialog } from './count.js';
import { downloadDialog } from './download.js';
import { filterFields } from './filter.js';
import { Follower } from './follow.js';
import { gapNotes } from './gaps.js';
import { Matches } from './matches.js';
import { produceDialog } from './produce.js';
import { recordActions } from './record-actions.js';
import { recordTable } from './record-table.js';
import { runSearch } from './search.js';
import { startFields } from './start-fields.js';
import { viewFields } from './view-fields.js';

/**
 * The records of a topic: page by page, found by a filter on the broker's side, or as they come. The page keeps a bounded
 * number of them, however many there are and however fast they come.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 */

const PAGE = 100;
const MOST_ROWS = 500;
const SEARCH_PAGE = 200;
const CHECK_DELETIONS_MS = 2000;
/** The table marks uncommitted records, and the status counts untestable ones. */
const SHOWS_ALL = { isolation: 'read_uncommitted', skipUntestable: 'true' };

/** @param {import('./topic.js').Tab} tab */
export function recordsTab({ root, topic, partitions, isMirrored, query, signal }) {
    const partition = select([], { name: 'partition' });
    offerPartitions(partitions, query.get('partition') ?? '');
    onSamples(signal, ({ topics }) => {
        const now = topics.get(topic)?.partitions ?? 0;
        if (now > partitions) offerPartitions(partitions = now, partition.value);
    });
    const from = startFields(query);
    const filter = filterFields(query);
    const show = h('button', { type: 'submit', id: 'show' }, 'Show');
    const follow = h('button', { type: 'button', id: 'follow', 'aria-pressed': 'false', onclick: toggleFollow }, 'Follow live');
    // Only a phone shows this button, and hides the fields until it is pressed.
    const unfold = h('button', { type: 'button', id: 'unfold', 'aria-expanded': 'false', onclick: () => showForm(!isUnfolded()) });
    const status = h('span', { role: 'status', id: 'record-status' });
    const progress = h('progress', { max: 1, 'aria-label': 'How much has been searched', hidden: true });
    const stop = h('button', { type: 'button', class: 'quiet', hidden: true, id: 'stop', onclick: () => stopped(`Stopped${searched}`) }, 'Stop');
    const failure = h('div', {});
    const missing = gapNotes(topic);
    const previous = h('button', { type: 'button', id: 'previous', hidden: true });
    const more = h('button', { type: 'button', id: 'more', hidden: true });
    const records = recordTable(`Records of ${topic}`, MOST_ROWS,
        (record) => recordActions(topic, topicId, record, isMirrored(), (to, change) => send(record, to, change)));
    const view = viewFields(query, records, rememberFields);
    const action = (/** @type {string} */ text, /** @type {() => void} */ onclick) =>
        offer(h('button', { type: 'button', class: 'quiet', id: text.toLowerCase(), onclick }, text), 'READ', 'topic', topic);
    const actions = [
        action('Count', () => countDialog(topic, records.all(), () => streamParams(false), view.chosen(), signal)),
        action('Download', () => downloadDialog(topic, records.all(), selection, view.chosen(), signal)),
    ];

    /** @type {() => Promise<import('../../components/curl.js').Calls>} */
    let curl = async () => curlOfStream(streamPath(topic, { ...await streamParams(false), ...SHOWS_ALL }));
    /** How far the search has come. */
    let searched = '';
    /** Shows the records of a stream that still wait. */
    let flush = () => {};
    /** @type {{follower: Follower, fields: string} | null} what was followed last, and can be resumed */
    let followed = null;
    /** The record that a link has named, as long as its page is shown. */
    let linked = query.get('open') ?? '';
    let linkedTopicId = query.get('topicId') ?? '';
    /** The id of the topic whose records are shown. */
    let topicId = '';
    /** @type {import('./follow.js').Seen & {fields: string} | null} how far a view of the newest records has read */
    let seen = null;
    let work = new AbortController();
    signal.addEventListener('abort', () => work.abort());

    const all = panel('Records', { id: 'records', calls: () => curl(), actions },
        h('form', { class: 'bar records-bar', onsubmit: submitted, oninput: () => isFollowing() || nameFollow() },
            unfold, field('Partition', partition), from.fields, filter.fields, show, follow),
        view.root,
        h('div', { class: 'bar status' }, progress, status, stop),
        missing.root,
        failure,
        records.root,
        h('div', { class: 'bar' }, previous, more));
    fill(root, all.root);
    const checkDeletions = poll(removeDeleted, { everyMs: CHECK_DELETIONS_MS, signal });
    document.addEventListener('records-changed', shownAnew, { signal });
    start();

    /**
     * @param {number} total
     * @param {string} chosen is offered even if it does not exist, so that the page can say so
     */
    function offerPartitions(total, chosen) {
        const names = new Set(['', ...Array.from({ length: total }, (_, i) => String(i)), chosen]);
        fill(partition, [...names].map((name) => h('option', { value: name }, name || 'all')));
        partition.value = chosen;
    }

    function isUnfolded() {
        return unfold.getAttribute('aria-expanded') === 'true';
    }

    /** @param {boolean} unfolded */
    function showForm(unfolded) {
        unfold.setAttribute('aria-expanded', String(unfolded));
    }

    /** @param {Event} event */
    function submitted(event) {
        event.preventDefault();
        linked = '';
        start();
    }

    /** What was produced or deleted here is to be seen, unless somebody reads older records. */
    function shownAnew() {
        if (!followed && from.isNewest() && filter.isEmpty()) start();
        else checkDeletions();
    }

    async function removeDeleted() {
        if (!progress.hidden) return; // a running search would show them again
        const read = new Set(records.all());
        const starts = await logStarts(topic, topicId, [...new Set([...read].map((record) => record.partition))], signal);
        const rows = records.remove((record) => read.has(record) && record.offset < (starts.get(record.partition) ?? 0));
        if (rows === 0) return;
        missing.removed(rows);
        followed?.follower.lost(rows);
        // The rest of the status says what a search has left out.
        if (!isFollowing()) setText(status, `${status.textContent.replace(/ \d+ records? shown\.$/, '')} ${counted(records.count(), 'record')} shown.`);
    }

    /**
     * @param {StreamRecord} record
     * @param {string} to a topic; empty if the user has to choose one
     * @param {(whole: StreamRecord) => StreamRecord} change
     */
    async function send(record, to, change) {
        try {
            const title = `Send a copy of ${topic}-${record.partition}, offset ${record.offset}`;
            produceDialog(to, signal, { title, record: change(await wholeRecord(topic, record, signal)), view: view.chosen() });
        } catch (e) {
            if (!signal.aborted) fill(failure, errorBox(/** @type {Error} */ (e)));
        }
    }

    function rememberFields() {
        const isNarrowed = partition.value !== '' || !from.isNewest() || !filter.isEmpty();
        setText(unfold, isNarrowed ? 'Search and view: in use' : 'Search and view');
        remember(link(['topics', topic, 'records'], {
            partition: partition.value,
            ...from.params(),
            ...filter.params(),
            ...view.params(),
            open: linked,
            topicId: linked && linkedTopicId,
        }));
    }

    function isFollowing() {
        return follow.getAttribute('aria-pressed') === 'true';
    }

    function toggleFollow() {
        linked = '';
        if (isFollowing()) stopped('Paused');
        else if (followed?.fields === chosenFields()) following(followed.follower);
        else {
            const after = seen?.fields === chosenFields() ? seen : undefined;
            begin(async () => {
                topicId = after?.topicId ?? '';
                const path = await pathOfWork(true);
                followed = { follower: new Follower(path, records, missing, after), fields: chosenFields() };
                await following(followed.follower);
            }, after !== undefined && previous.hidden === true);
        }
    }

    function nameFollow() {
        setText(follow, followed?.fields === chosenFields() ? 'Resume' : 'Follow live');
    }

    function start() {
        begin(() => filter.isEmpty() ? browsing() : searching([]));
    }

    /**
     * Ends what was going on, and begins something else.
     *
     * @param {() => Promise<void>} task
     * @param {boolean} [keepsView] whether it adds to what is shown
     */
    async function begin(task, keepsView = false) {
        work.abort();
        work = new AbortController();
        const mine = work.signal;
        if (!keepsView) {
            records.clear();
            missing.clear();
        }
        records.mark(filter.pattern());
        followed = seen = null;
        topicId = '';
        idle();
        flush = () => {};
        rememberFields();
        try {
            await task();
        } catch (e) {
            if (!mine.aborted) failed(/** @type {Error} */ (e));
        }
    }

    function idle() {
        fill(failure);
        progress.hidden = true;
        stop.hidden = true;
        more.hidden = previous.hidden = true;
        follow.setAttribute('aria-pressed', 'false');
        nameFollow();
    }

    /** @param {string} why */
    function stopped(why) {
        flush();
        work.abort();
        idle();
        setText(status, `${why}. ${counted(records.count(), 'record')} shown.`);
    }

    /**
     * @param {(() => void) | false} back shows the page before, if there is one
     * @param {(() => void) | false} on shows the next one
     */
    function offerPages(back, on) {
        const [before, after] = from.isNewest() ? ['Newer', 'Older'] : ['Older', 'Newer'];
        for (const [button, text, turn] of [[previous, before, back], [more, after, on]]) {
            button.hidden = !turn;
            button.onclick = turn || null;
            setText(button, `${text} records`);
        }
    }

    /** Reads the start, and puts the instant that it means into the address. */
    async function readStart() {
        const start = await from.read();
        if (!signal.aborted) rememberFields();
        return start;
    }

    /** @type {import('./download.js').Selection} */
    async function selection(pageSize, until) {
        const start = await from.read();
        const browser = new Browser(topic, chosenPartition(), pageSize, until, filter.fetchParams(), true);
        return { browser, page: await browser.first(start.kind === 'latest' ? { kind: 'earliest' } : start) };
    }

    function chosenFields() {
        return JSON.stringify([partition.value, from.params(), filter.params()]);
    }

    function chosenPartition() {
        return partition.value === '' ? null : Number(partition.value);
    }

    async function browsing() {
        const browser = new Browser(topic, chosenPartition(), PAGE, work.signal);
        curl = async () => browser.calls;
        setText(status, 'Reading…');
        const fields = chosenFields();
        const begins = await readStart();
        const page = await browser.first(begins);
        browser.signal.throwIfAborted();
        topicId = browser.topicId;
        linkedTopicId ||= topicId;
        rememberFields();
        await showPage(browser, page);
        if (linked && linkedTopicId !== topicId) missing.replacedTopic();
        else missing.before(begins, linked, browser.ranges, page);
        if (begins.kind === 'latest' && browser.unreadable.length === 0) {
            seen = { fields, topicId, ends: new Map(browser.ranges.map((r) => [r.partition, r.end])) };
        }
    }

    /**
     * @param {Browser} browser
     * @param {StreamRecord[]} page
     */
    async function showPage(browser, page) {
        const undecoded = await decode(page, browser.signal).catch((e) => new Error(`Records are shown without their schemas: ${e.message}`));
        browser.signal.throwIfAborted();
        fill(failure, undecoded && errorBox(undecoded));
        records.clear();
        records.append(page);
        if (linkedTopicId === topicId) records.open(linked);
        setText(status, page.length === 0 ? 'No records here.' : `${counted(page.length, 'record')}, ${
            from.isNewest() ? 'newest first' : 'oldest first'}.`);
        missing.unreadable(browser.unreadable);
        browser.gaps.splice(0).forEach(missing.deleted);
        const turn = (/** @type {() => Promise<StreamRecord[]>} */ read) => async () => {
            more.onclick = previous.onclick = null; // a second click would pass over a page
            linked = '';
            rememberFields();
            try {
                await showPage(browser, await read());
                all.root.scrollIntoView({ block: 'start' });
            } catch (e) {
                if (browser.signal.aborted) return;
                fill(failure, errorBox(/** @type {Error} */ (e)));
                offerTurns();
            }
        };
        const offerTurns = () => offerPages(browser.hasPrevious && turn(() => browser.previous()), browser.hasMore && turn(() => browser.more()));
        offerTurns();
    }

    /**
     * @param {boolean} forever
     * @returns {Promise<Record<string, string>>} those of a stream of what the fields select
     */
    async function streamParams(forever) {
        const start = await readStart();
        const begins = start.kind === 'offset' ? String(start.offset)
            : start.kind === 'time' ? new Date(start.timeMs).toISOString()
            : start.kind;
        return {
            partition: partition.value,
            // The newest matches of all there are: the search has to begin with the oldest.
            from: !forever && start.kind === 'latest' ? 'earliest' : begins,
            ...filter.params(),
            decode: 'true',
            follow: String(forever),
        };
    }

    /**
     * Leaves out the partitions that cannot be read, and names them. Fails if other work begins meanwhile.
     *
     * @param {boolean} forever
     */
    async function pathOfWork(forever) {
        const mine = work.signal;
        const [params, { topics }] = await Promise.all([streamParams(forever), call('metadata', { topics: [topic] }, mine)]);
        mine.throwIfAborted();
        topicId ||= topics[0].topicId;
        /** @type {import('../../outages.js').Partition[]} */
        const chosen = params.partition === '' ? topics[0].partitions : [];
        const readable = chosen.filter((p) => !isOffline(p)).map((p) => p.partition);
        missing.unreadable(chosen.filter(isOffline).map((p) => p.partition));
        const path = streamPath(topic, { ...params, ...SHOWS_ALL, ...readable.length < chosen.length && { partition: readable.join() } });
        curl = async () => curlOfStream(path);
        return path;
    }

    /** @param {StreamRecord[]} before the last record of each page before this one */
    async function searching(before) {
        const mine = work.signal;
        const path = await pathOfWork(false);
        const fields = chosenFields();
        const matches = new Matches(SEARCH_PAGE, from.isNewest(), before.at(-1));
        const show = () => records.replace(matches.page());
        flush = show;
        progress.hidden = false;
        progress.removeAttribute('value');
        stop.hidden = false;
        setText(status, 'Searching…');
        searched = '';
        const { summary, last } = await runSearch(path, matches, {
            show,
            broken,
            progress: (scanned, total) => {
                progress.value = scanned / Math.max(1, total);
                searched = ` after ${count(scanned)} of ${counted(total, 'record')}`;
                setText(status, `${count(scanned)} of ${count(total)} records searched, ${count(matches.total)} found.`);
            },
        }, mine);
        show();
        idle();
        setText(status, summary);
        if (matches.newestFirst && last.reason === 'end' && (partition.value !== '' || last.partitions.length >= partitions)) {
            seen = { fields, topicId, ends: new Map(last.partitions.map((p) => [p.partition, p.offset])), progress: last };
        }
        const page = matches.page();
        // The place of a page means nothing in another search.
        const turnTo = (/** @type {StreamRecord[]} */ ends) => () => chosenFields() === fields ? begin(() => searching(ends)) : start();
        offerPages(before.length > 0 && turnTo(before.slice(0, -1)),
            matches.earlier + page.length < matches.total && turnTo([...before, ...page.slice(-1)]));
    }

    /** @param {Follower} follower */
    async function following(follower) {
        if (work.signal.aborted) work = new AbortController();
        flush = () => follower.flush();
        follow.setAttribute('aria-pressed', 'true');
        setText(follow, 'Pause');
        await follower.run({ status: (text) => setText(status, text), failed, broken }, work.signal);
    }

    /** @param {Error} error */
    function failed(error) {
        flush();
        followed = null;
        idle();
        setText(status, '');
        showForm(true);
        fill(failure, filter.explain(error));
    }

    /** @param {number} waitMs */
    function broken(waitMs) {
        setText(status, `The stream broke; it goes on where it was, in ${duration(waitMs)} at the earliest.`);
    }
}
