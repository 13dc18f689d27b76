// @ts-check
import { fill, h } from '../../dom.js';
import { counted } from '../../format.js';
import { unreadableText } from '../../outages.js';

/**
 * Notices of the records that a view lacks. They stay until the view is read anew.
 *
 * @param {string} topic
 */
export function gapNotes(topic) {
    /** @type {HTMLElement} */
    const root = h('div', { id: 'missing', role: 'status' });
    /** @type {Map<string, string>} one for each kind and partition, which bounds them */
    const notes = new Map();
    /** @type {Map<number, number>} by partition, where its first gap begins */
    const firstGaps = new Map();
    let removedRows = 0;
    const note = (/** @type {string} */ kind, /** @type {string} */ text) => {
        if (text === (notes.get(kind) ?? '')) return; // a screen reader would repeat them
        if (text === '') notes.delete(kind);
        else notes.set(kind, text);
        fill(root, [...notes].map(([name, each]) => h('p', { class: name === 'unreadable' ? 'error' : 'hint' }, each)));
    };
    /** @param {{partition: number, from: number, to: number}} gap */
    const deleted = ({ partition, from, to }) => {
        const first = firstGaps.get(partition) ?? from;
        firstGaps.set(partition, first);
        note(`deleted ${partition}`, `${first === from ? 'Offsets' : 'Some of the offsets'} ${first} to ${to - 1} of partition ${partition} were deleted.`);
    };
    return {
        root,
        deleted,
        clear: () => {
            notes.clear();
            firstGaps.clear();
            removedRows = 0;
            fill(root);
        },
        /** @param {number} rows further ones */
        removed: (rows) => note('removed', `Deleted since it was read, and no longer shown: ${counted(removedRows += rows, 'record')}.`),
        /** @param {string} text of `untestedText` */
        untested: (text) => note('untested', text && `The filter has left out records.${text}`),
        beganLate: () => note('late', 'Records from before following began may be missing, because the topic has so many partitions.'),
        replacedTopic: () => note('linked', 'The linked record has been deleted with its topic. This is a new topic with the same name.'),
        /** @param {number[]} partitions */
        unreadable: (partitions) => note('unreadable', partitions.length > 0 ? `Records are missing, because ${unreadableText(topic, partitions)}.` : ''),
        /**
         * @param {number} records
         * @param {number} kept
         */
        dropped: (records, kept) => note('dropped', `The table keeps the newest ${kept} records, and has dropped ${counted(records, 'older one')}.`),
        /**
         * Says what a first page lacks.
         *
         * @param {import('./browse.js').From} from
         * @param {string} linked `PARTITION:OFFSET` of the record that a link names, or empty
         * @param {import('./lanes.js').Range[]} ranges
         * @param {import('../../stream.js').StreamRecord[]} page
         */
        before: (from, linked, ranges, page) => {
            if (from.kind !== 'offset') return;
            for (const { partition, start, end } of ranges) {
                const isLinked = linked === `${partition}:${from.offset}`;
                if (isLinked && !page.some((record) => record.partition === partition && record.offset === from.offset)) {
                    note('linked', `The record at offset ${from.offset} ${from.offset < end ? 'has been deleted' : 'does not exist'}.`);
                } else if (from.offset < start) {
                    deleted({ partition, from: from.offset, to: start });
                }
            }
        },
    };
}
