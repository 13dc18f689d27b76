// @ts-check
import { totalLagText } from '../../components/groups.js';
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { fill, h } from '../../dom.js';
import { count } from '../../format.js';
import { link } from '../../router.js';

/**
 * The part of a group's page that only a streams group has: its status, topology, processes and tasks.
 *
 * @typedef {import('../../samples.js').Subtopology} Subtopology
 * @typedef {import('../../samples.js').StreamsProcess} StreamsProcess
 * @typedef {import('../../samples.js').Task & {id: string, member: string}} TaskRow
 */

/**
 * @template Row
 * @typedef {import('../../components/table.js').Column<Row>} Column
 */

const MOST_ROWS = 50;
const FEW_ROWS = 10; // need no search field
const UUID = /^([0-9a-f]{8})(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

const ADVICE = new Map([
    ['MISSING_SOURCE_TOPICS', 'Create them, or correct the names in the application.'],
    ['INCORRECTLY_PARTITIONED_TOPICS', 'Do not add partitions to topics that have records, because keys would lose their state. '
        + 'If joined topics differ, repartition one in the application. If a topic has grown, '
        + 'read "Growing a topic of a streams group" in docs/reference/limits.md before any reset.'],
    ['MISSING_INTERNAL_TOPICS', 'The broker keeps trying to create them as the user of the application.'],
    ['SHUTDOWN_APPLICATION', 'The log of that member has the cause. Stop all instances before you start one again.'],
]);

/** @type {Column<Subtopology>[]} */
const TOPOLOGY = [
    { title: 'Subtopology', text: (part) => part.subtopologyId, sort: (part) => part.subtopologyId },
    { title: 'Reads', create: (part) => topicLinks([...part.sourceTopics, ...part.repartitionSourceTopics]) },
    { title: 'Repartitions to', create: (part) => topicLinks(part.repartitionSinkTopics) },
    { title: 'Changelogs', create: (part) => topicLinks(part.changelogTopics) },
    { title: 'Tasks', numeric: true, text: (part) => part.tasks.length === 0 ? '–' : count(part.tasks.length) },
    { title: 'Lag', numeric: true, text: (part) => part.tasks.length === 0 ? '–' : totalLagText(part.tasks), sort: lagOf },
];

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

/** @param {() => import('../../api.js').Call} calls */
export function streamsPanels(calls) {
    const status = statusList();
    const topology = searchablePanel('Topology', calls, {
        columns: TOPOLOGY,
        key: (part) => JSON.stringify(topicsOf(part)) + part.subtopologyId, // a new topology gets new links
        words: (part) => [part.subtopologyId, ...topicsOf(part).flat()],
        find: 'Find a subtopology or topic',
        empty: 'No subtopologies.',
    });
    const processes = searchablePanel('Processes', calls, {
        columns: PROCESSES,
        key: (process) => process.processId,
        words: (process) => [process.processId, process.endpoint],
        find: 'Find a process or endpoint',
        empty: 'No processes.',
    });
    const tasks = searchablePanel('Tasks', calls, {
        columns: TASKS,
        key: (task) => task.id,
        words: (task) => [task.id, task.processId, task.member, ...task.standbyProcessIds],
        find: 'Find a task, process or member',
        empty: 'No tasks.',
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
 * A table that shows only its first rows. Searching and sorting cover all of them.
 *
 * @template Row
 * @param {string} title
 * @param {() => import('../../api.js').Call} calls
 * @param {{columns: Column<Row>[], key: (row: Row) => string, words: (row: Row) => (string | null)[], find: string, empty: string}} options
 */
function searchablePanel(title, calls, { columns, key, words, find, empty }) {
    /** @type {Row[]} */
    let rows = [];
    const list = table({ caption: title, columns, key, empty, cards: true, most: MOST_ROWS });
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

/** @param {string[]} topics */
function topicLinks(topics) {
    return topics.length === 0 ? '–' : h('div', {}, topics.map((topic) => h('a', { href: link(['topics', topic]) }, topic)));
}

/** @param {Subtopology} part */
function topicsOf(part) {
    return [part.sourceTopics, part.repartitionSourceTopics, part.repartitionSinkTopics, part.changelogTopics];
}

/** @param {Subtopology} part */
function lagOf(part) {
    return part.tasks.reduce((sum, task) => sum + task.lag, 0);
}

/** @param {string} processId */
function shortId(processId) {
    return processId.replace(UUID, '$1');
}
