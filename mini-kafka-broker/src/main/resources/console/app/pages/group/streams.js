// @ts-check
import { totalLagText } from '../../components/groups.js';
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { fill, h } from '../../dom.js';
import { count } from '../../format.js';
import { topicsOf, topologyDrawing } from './topology.js';

/**
 * The part of a group's page that only a streams group has: its status, topology, processes and tasks.
 *
 * @typedef {import('../../samples.js').StreamsProcess} StreamsProcess
 * @typedef {import('../../samples.js').Task & {id: string, member: string}} TaskRow
 */

/**
 * @template Row
 * @typedef {import('../../components/table.js').Column<Row>} Column
 */

const SHORT = { cards: true, most: 50 };
const FEW_ROWS = 10; // need no search field
const UUID = /^([0-9a-f]{8})(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

const ADVICE = new Map([
    ['MISSING_SOURCE_TOPICS', 'Create them, or correct the names in the application.'],
    ['INCORRECTLY_PARTITIONED_TOPICS', 'Do not add partitions to topics that have records, because keys would lose their state. '
        + 'If joined topics differ, repartition one in the application. If a topic has grown, '
        + 'read "Continue after a topic has grown" in docs/guides/kafka-streams.md before any reset.'],
    ['MISSING_INTERNAL_TOPICS', 'The broker keeps trying to create them as the user of the application.'],
    ['SHUTDOWN_APPLICATION', 'The log of that member has the cause. Stop all instances before you start one again.'],
]);

/** @type {Column<StreamsProcess>[]} */
const PROCESSES = [
    { title: 'Process', text: (process) => process.processId },
    { title: 'Endpoint', text: (process) => process.endpoint ?? '–' },
    { title: 'Threads', numeric: true, text: (process) => count(process.memberIds.length) },
];

/** @type {Column<TaskRow>[]} */
const TASKS = [
    { title: 'Task', text: (task) => task.id },
    { title: 'Process', text: (task) => shortId(task.processId ?? '–') },
    { title: 'Standbys', text: (task) => task.standbyProcessIds.map(shortId).join(', ') || '–' },
    { title: 'Member', text: (task) => task.member },
    { title: 'Lag', numeric: true, text: (task) => totalLagText([task]), sort: (task) => task.lag },
];

/**
 * @param {string} groupId
 * @param {() => import('../../api.js').Call} calls
 */
export function streamsPanels(groupId, calls) {
    const status = statusList();
    const topology = searchablePanel('Topology', calls, {
        list: topologyDrawing(groupId),
        words: (part) => [part.subtopologyId, ...topicsOf(part).flat()],
        find: 'Find a subtopology or topic',
    });
    const processes = searchablePanel('Processes', calls, {
        list: table({ ...SHORT, caption: 'Processes', columns: PROCESSES, key: (process) => process.processId, empty: 'No processes.' }),
        words: (process) => [process.processId, process.endpoint],
        find: 'Find a process or endpoint',
    });
    const tasks = searchablePanel('Tasks', calls, {
        list: table({ ...SHORT, caption: 'Tasks', columns: TASKS, key: (task) => task.id, empty: 'No tasks.' }),
        words: (task) => [task.id, task.processId, task.member, ...task.standbyProcessIds],
        find: 'Find a task, process or member',
    });
    /** @type {HTMLElement} */
    const root = h('div', { id: 'streams', class: 'stack', hidden: true });

    /**
     * @param {import('../../samples.js').Group} group
     * @param {Map<string, string>} names by member id
     */
    function update({ streams, members }, names) {
        root.hidden = !streams;
        if (!streams) return;
        if (!root.firstChild) fill(root, status.root, topology.root, processes.root, tasks.root);
        status.update(streams.status, members.length);
        topology.update(streams.subtopologies);
        processes.update(streams.processes);
        tasks.update(streams.subtopologies.flatMap((part) => part.tasks.map((task) => ({
            ...task, id: `${part.subtopologyId}_${task.partition}`, member: names.get(task.memberId ?? '') ?? '–',
        }))));
    }
    return { root, update, fail: topology.fail };
}

function statusList() {
    const root = h('div', { id: 'streams-status', class: 'stack', role: 'status' });
    let shown = '';

    /**
     * @param {import('../../samples.js').Streams['status']} status
     * @param {number} members
     */
    function update(status, members) {
        const hints = status.map(({ code, detail }) => h('p', { class: 'hint' },
            h('strong', {}, `${detail.charAt(0).toUpperCase()}${detail.slice(1)}.`), ' ', ADVICE.get(code),
            members === 0 && ' Then start the application again.'));
        const text = hints.map((hint) => hint.textContent).join();
        root.hidden = hints.length === 0;
        if (text !== shown) fill(root, hints); // else a screen reader would repeat them
        shown = text;
    }
    return { root, update };
}

/**
 * A table or drawing that shows only its first rows. Searching and sorting cover all of them.
 *
 * @template Row
 * @param {string} title
 * @param {() => import('../../api.js').Call} calls
 * @param {{list: {root: HTMLElement, update: (rows: Row[]) => void}, words: (row: Row) => (string | null)[], find: string}} options
 */
function searchablePanel(title, calls, { list, words, find }) {
    /** @type {Row[]} */
    let rows = [];
    const search = h('input', { type: 'search', placeholder: find, 'aria-label': find, oninput: show });
    const { root, fail, works } = panel(title, { id: title.toLowerCase(), calls }, h('div', { class: 'bar' }, search), list.root);

    function show() {
        const wanted = search.value.trim().toLowerCase();
        search.hidden = rows.length <= FEW_ROWS && wanted === '';
        list.update(wanted === '' ? rows : rows.filter((row) => words(row).some((word) => word?.toLowerCase().includes(wanted))));
    }

    /** @param {Row[]} newRows */
    function update(newRows) {
        rows = newRows;
        works();
        show();
    }
    return { root, fail, update };
}

/** @param {string} processId */
function shortId(processId) {
    return processId.replace(UUID, '$1');
}
