// @ts-check
import { h, setText } from '../dom.js';
import { count } from '../format.js';
import { link } from '../router.js';
import { DESCRIBE, showBadge } from './mirrors.js';
import { panel } from './panel.js';
import { table } from './table.js';

/**
 * What a mirror has copied: the offsets of its topics on both sides, and its groups and queues.
 *
 * @typedef {{topic: string, startOffset: number, endOffset: number, sourceStartOffset: number, sourceEndOffset: number}} Offsets
 * @typedef {{groupId: string, queue: boolean, state: string, partitions: number}} Group
 * @typedef {{name: string, state: string, offsets?: Offsets[], topicCount?: number, groups?: Group[], groupCount?: number}} Copy
 */

/** @type {Record<string, import('./mirrors.js').Badge>} */
const BADGES = { COPIED: ['copied', 'good'], BEHIND: ['behind', 'warn'], NOT_COPIED: ['not copied', 'bad'] };

export function copyPanels() {
    const offsets = offsetsTable();
    const groups = groupsTable();
    const aboutOffsets = h('p', { class: 'note' });
    const aboutGroups = h('p', { class: 'note' });
    const ofOffsets = panel('Offsets', { calls: () => DESCRIBE, id: 'copied-offsets' }, aboutOffsets, offsets.root).root;
    const ofGroups = panel('Groups and queues', { calls: () => DESCRIBE, id: 'copied-groups' }, aboutGroups, groups.root).root;
    ofOffsets.hidden = true;
    ofGroups.hidden = true;
    return {
        roots: [ofOffsets, ofGroups],
        /** @param {Copy | undefined} mirror */
        update(mirror) {
            const { name = '', state = '', offsets: topics = [], topicCount = 0, groups: listed = [], groupCount = -1 } = mirror ?? {};
            const isPromoted = state === 'PROMOTED';
            ofOffsets.hidden = topics.length === 0;
            offsets.update(topics);
            setText(aboutOffsets, `The offsets at the ${isPromoted ? 'promotion' : 'last contact'}, summed over the partitions.`
                + (isPromoted ? ' End here can be higher: a promotion writes markers that end transactions and reset producers.'
                    : ` The command mini-kafka mirror verify ${name} compares the records.`) + part(topics.length, topicCount));
            ofGroups.hidden = !mirror || isPromoted;
            groups.root.hidden = groupCount < 0;
            groups.update(listed);
            setText(aboutGroups, groupCount < 0 ? 'It is not known yet which groups and queues are copied.'
                : `These have offsets in the mirror's topics at the source.${part(listed.length, groupCount)}`);
            aboutGroups.hidden = groupCount === 0;
        },
    };
}

function offsetsTable() {
    const column = (/** @type {string} */ title, /** @type {Exclude<keyof Offsets, 'topic'>} */ field) =>
        ({ title, numeric: true, text: (/** @type {Offsets} */ t) => t[field] < 0 ? '–' : count(t[field]) });
    return table({
        caption: 'Offsets here and at the source',
        columns: /** @type {import('./table.js').Column<Offsets>[]} */ ([
            { title: 'Topic', create: (t) => h('a', { href: link(['topics', t.topic]) }, t.topic), sort: (t) => t.topic },
            column('Source start', 'sourceStartOffset'),
            column('Start here', 'startOffset'),
            column('Source end', 'sourceEndOffset'),
            column('End here', 'endOffset'),
        ]),
        key: (t) => t.topic,
        empty: '',
        cards: true,
    });
}

function groupsTable() {
    return table({
        caption: 'Copied groups and queues',
        columns: /** @type {import('./table.js').Column<Group>[]} */ ([
            { title: 'Name', text: (g) => g.groupId, sort: (g) => g.groupId },
            { title: 'Type', text: (g) => g.queue ? 'queue' : 'consumer group' },
            {
                title: 'Offsets', sort: (g) => g.state, create: () => h('span', { class: 'badge' }),
                update: (cell, g) => showBadge(/** @type {HTMLElement} */ (cell.firstElementChild), BADGES[g.state] ?? [g.state, 'plain']),
            },
            { title: 'Partitions', numeric: true, text: (g) => count(g.partitions) },
        ]),
        key: (g) => g.groupId,
        empty: 'The mirror has found no group or queue with offsets in these topics.',
        cards: true,
    });
}

/**
 * @param {number} listed
 * @param {number} all
 */
function part(listed, all) {
    return all > listed ? ` Only ${count(listed)} of ${count(all)} are listed.` : '';
}
