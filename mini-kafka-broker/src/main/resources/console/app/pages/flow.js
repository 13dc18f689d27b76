// @ts-check
import { call } from '../api.js';
import { missingNotes } from '../components/missing.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { throughputPanel } from '../components/throughput.js';
import { fill, h, setText } from '../dom.js';
import { count, counted } from '../format.js';
import { poll } from '../poll.js';
import { link as address, remember } from '../router.js';
import { filtered, isUrgent, layout, partyId } from './flow/layout.js';
import { flowMap } from './flow/map.js';
import { lagOf, nameOf, originOf, rate, showVerdict } from './flow/text.js';

/**
 * Who writes to which topics, and who reads them: `#/flow`, and the tab of a topic.
 *
 * @typedef {import('./flow/layout.js').Link & {role: string}} Row
 */

/** For each column of the map. */
const STEP = 20;
const RATES = "Rates count records that were written, committed by a group, or finished by a queue's workers, over the last 30 to 60 seconds.";

/** @type {import('../router.js').Page} */
export function flowPage({ root, query, signal, title }) {
    title('Flow');
    fill(root, heading('Flow'), flowPanels({}, query.get('filter') ?? '', (filter) => address(['flow'], { filter }), signal));
}

/** @param {import('./topic/topic.js').Tab} tab */
export function flowTab({ root, topic, query, signal }) {
    const [map, links] = flowPanels({ topic }, query.get('filter') ?? '', (filter) => address(['topics', topic, 'flow'], { filter }), signal);
    fill(root, h('div', { class: 'page' }, map, throughputPanel({ topic }, signal), links));
}

/**
 * @param {{topic?: string}} params of `describeFlow`
 * @param {string} firstFilter
 * @param {(filter: string) => string} addressOf
 * @param {AbortSignal} signal
 */
function flowPanels(params, firstFilter, addressOf, signal) {
    /** @type {import('./flow/layout.js').Flow | null} */
    let flow = null;
    let most = STEP;
    const filter = h('input', {
        type: 'search', id: 'flow-filter', value: firstFilter, placeholder: 'Topic, client, user or group', 'aria-label': 'Filter the flow',
        oninput: () => {
            most = STEP;
            remember(addressOf(filter.value));
            show();
        },
    });
    const note = h('span', { id: 'flow-note', class: 'status' });
    const more = h('button', {
        type: 'button', id: 'flow-more', hidden: true,
        onclick: () => {
            most += STEP;
            show();
        },
    }, 'Show more');
    const map = flowMap(signal);
    const missing = missingNotes();
    const rows = linkTable();
    const mapPanel = panel('Map', { id: 'flow', calls: () => ({ method: 'describeFlow', params }) },
        h('div', { class: 'bar' }, filter), missing.root, map.root, h('div', { class: 'bar' }, note, more));

    function show() {
        if (!flow) return;
        const found = filtered(flow, filter.value);
        const { bands, hidden } = layout(found, most);
        const left = Object.entries(hidden).filter(([, n]) => n > 0).map(([what, n]) => counted(n, what.slice(0, -1)));
        map.update(bands);
        more.hidden = left.length === 0;
        setText(note, left.length > 0 ? `What needs attention comes first, and the busiest fill the rest. Not on the map: ${left.join(', ')}. ${RATES}`
            : bands.length > 0 ? RATES
            : flow.topics.length > 0 ? 'Nothing matches the filter.' : 'There are no topics that you may see.');
        rows.update([
            ...found.writers.map((link) => ({ ...link, role: 'writes' })),
            ...found.readers.map((link) => ({ ...link, role: 'reads' })),
        ].sort((a, b) => Number(isUrgent(b)) - Number(isUrgent(a))));
    }

    poll(async () => {
        flow = await call('describeFlow', params, signal);
        mapPanel.works();
        missing.update(flow?.missing ?? []);
        show();
    }, { everyMs: 5000, signal, onError: mapPanel.fail });
    return [mapPanel.root, panel('Writers and readers', { id: 'flow-links' }, rows.root).root];
}

function linkTable() {
    /** @type {import('../components/table.js').Column<Row>[]} */
    const columns = [
        { title: 'Name', create: nameOf, sort: (row) => row.name },
        { title: 'Kind', text: (row) => originOf([row]), sort: (row) => row.kind },
        { title: 'Role', text: (row) => row.role, sort: (row) => row.role },
        { title: 'Topic', create: (row) => h('a', { href: address(['topics', row.topic]) }, row.topic), sort: (row) => row.topic },
        { title: 'Records', numeric: true, text: (row) => rate(row.perMinute), sort: (row) => row.perMinute },
        { title: 'Lag', numeric: true, text: (row) => lagOf([row], count), sort: (row) => row.lag ?? -1 },
        {
            title: 'Verdict',
            create: () => h('span', { class: 'badge' }),
            update: (cell, row) => showVerdict(/** @type {HTMLElement} */ (cell.firstElementChild), [row]),
        },
    ];
    return table({
        caption: 'Each writer and reader of each topic', columns, key: (row) => `${row.role} ${row.topic} ${partyId(row)}`,
        empty: 'No client has written in the last hour, and no group reads.', cards: true, filter: false,
    });
}
