// @ts-check
import { ageOf, byUrgency, groupLink, stateBadge, totalLagText } from '../../components/groups.js';
import { panel } from '../../components/panel.js';
import { describeQueues, queuesTable } from '../../components/queues.js';
import { table } from '../../components/table.js';
import { VERDICT_COLUMN } from '../../components/verdict.js';
import { fill, h } from '../../dom.js';
import { count } from '../../format.js';
import { lagOf, oldestOf, onSamples } from '../../samples.js';

/**
 * The groups that read a topic: those whose members own partitions of it, and those that have committed offsets for it.
 * Share groups have a table of their own.
 *
 * @param {import('./topic.js').Tab} tab
 */
export function groupsTab({ root, topic, signal }) {
    /** @type {string[]} */
    let ids = [];
    const groups = table({
        caption: `Groups that read ${topic}`,
        columns: [
            {
                title: 'Group', wide: true, sort: (g) => g.groupId,
                create: groupLink,
            },
            { title: 'State', create: () => h('span', { class: 'badge' }), update: (cell, g) => stateBadge(cell.firstElementChild, g) },
            VERDICT_COLUMN,
            { title: 'Members with partitions', numeric: true, text: (g) => count(owners(g)), sort: owners },
            { title: 'Lag', numeric: true, text: (g) => totalLagText(g.partitions), sort: lagOf },
            { title: 'Oldest unread', numeric: true, text: (g) => ageOf(oldestOf(g)), sort: (g) => oldestOf(g) ?? -1 },
        ],
        key: (g) => g.groupId,
        empty: 'No group reads this topic.',
        cards: true,
    });
    const all = panel('Groups', { calls: () => ({ method: 'describeGroups', params: { groups: ids } }) }, groups.root);
    /** @type {import('../../components/queues.js').Queue[]} */
    let shareGroups = [];
    const queues = queuesTable(`Queues that read ${topic}`);
    const queuesPanel = panel('Queues', { id: 'queues', calls: () => describeQueues(shareGroups) }, queues.root);
    queuesPanel.root.hidden = true;
    fill(root, h('div', { class: 'page' }, all.root, queuesPanel.root));
    onSamples(signal, (s) => {
        all.works();
        const readers = readersOf(topic, s.groups);
        ids = readers.map((g) => g.groupId);
        groups.update(readers.sort(byUrgency));
        shareGroups = readersOf(topic, s.queues);
        queues.update(shareGroups);
        queuesPanel.root.hidden = shareGroups.length === 0;
        all.root.hidden = readers.length === 0 && shareGroups.length > 0;
    }, all.fail);
}

/**
 * @template {{partitions: {topic: string}[]}} G
 * @param {string} topic
 * @param {G[]} groups
 * @returns {G[]} each with the partitions of this topic alone
 */
function readersOf(topic, groups) {
    return groups
        .map((g) => ({ ...g, partitions: g.partitions.filter((p) => p.topic === topic) }))
        .filter((g) => g.partitions.length > 0);
}

/** @param {import('../../samples.js').Group} group */
function owners(group) {
    return new Set(group.partitions.map((p) => p.owner).filter((owner) => owner !== null)).size;
}
