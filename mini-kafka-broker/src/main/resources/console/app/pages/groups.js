// @ts-check
import { ageOf, byUrgency, groupLink, stateBadge, totalLagText } from '../components/groups.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { VERDICT_COLUMN } from '../components/verdict.js';
import { fill, h, setText } from '../dom.js';
import { count, counted } from '../format.js';
import { lagOf, oldestOf, onSamples } from '../samples.js';
import { groupPage } from './group/group.js';

/**
 * `#/groups` and what is below it.
 *
 * @type {import('../router.js').Page}
 */
export function groupsPages(visit) {
    if (visit.path.length > 0) groupPage(visit);
    else groupsPage(visit);
}

/** @param {import('../router.js').Visit} visit */
function groupsPage({ root, signal, title }) {
    title('Groups');
    /** @type {string[]} */
    let ids = [];
    const groups = table({
        caption: 'Consumer groups',
        columns: [
            {
                title: 'Group', wide: true, sort: (g) => g.groupId,
                create: (g) => h('span', {}, groupLink(g), h('small', {})),
                update: (cell, g) => setText(/** @type {Node} */ (cell.querySelector('small')), streamsNote(g)),
            },
            {
                title: 'State', find: (g) => g.state,
                create: () => h('span', { class: 'badge' }), update: (cell, g) => stateBadge(cell.firstElementChild, g),
            },
            VERDICT_COLUMN,
            { title: 'Members', numeric: true, text: (g) => count(g.members.length), sort: (g) => g.members.length },
            { title: 'Lag', numeric: true, text: (g) => totalLagText(g.partitions), sort: (g) => lagOf(g) },
            {
                title: 'Oldest unread', numeric: true, text: (g) => ageOf(oldestOf(g)), sort: (g) => oldestOf(g) ?? -1,
            },
            { title: 'Topics', text: (g) => topicsOf(g), find: (g) => g.partitions.map((p) => p.topic).join(' ') },
        ],
        key: (g) => g.groupId,
        filter: 'Find a group or topic',
        empty: 'No groups. One comes with its first member, or its first committed offset.',
        cards: true,
    });
    const all = panel('All groups', {
        calls: () => [{ method: 'listGroups', params: {} }, { method: 'describeGroups', params: { groups: ids } }],
    }, groups.root);
    const queues = h('a', { class: 'button quiet', href: '#/queues', id: 'share-groups', hidden: true });
    fill(root, heading('Groups', queues), all.root);
    onSamples(signal, (s) => {
        all.works();
        ids = s.groups.map((g) => g.groupId);
        groups.update([...s.groups].sort(byUrgency));
        queues.hidden = s.queues.length === 0;
        setText(queues, `${counted(s.queues.length, 'share group')} under Queues`);
    }, all.fail);
}

/** @param {import('../samples.js').Group} group */
function streamsNote({ streams }) {
    return streams ? [' streams', ...streams.status.map(({ code }) => code.toLowerCase().replaceAll('_', ' '))].join(', ') : '';
}

/** @param {import('../samples.js').Group} group */
function topicsOf(group) {
    const names = [...new Set(group.partitions.map((p) => p.topic))];
    return names.length > 4 ? `${names.slice(0, 4).join(', ')} and ${names.length - 4} more` : names.join(', ');
}
