// @ts-check
import { ISOLATION, limitsOf } from '../../components/queues.js';
import { fill, h } from '../../dom.js';
import { link } from '../../router.js';

/** What holds up a queue: open transactions, the limits that it has reached, and dead letters that cannot be written. */

const MOST = 10;
const EFFECTS = new Map([
    ['share.partition.max.record.locks', 'Workers get no records until they acknowledge some.'],
    ['share.partition.max.waiting.records', 'No new record is read, not even one that is due.'],
]);

export function problemList() {
    /** @type {HTMLElement} */
    const root = h('div', { id: 'problems', class: 'stack', role: 'status' });
    let shown = '';
    return {
        root,
        /** @param {import('../../components/queues.js').Queue} queue */
        update: (queue) => {
            const problems = queue.partitions.flatMap((p) => problemsOf({ ...p, limits: limitsOf(queue, p) }));
            const text = problems.map((problem) => problem.textContent).join();
            if (text === shown) return; // keeps the focus, and a screen reader does not repeat them
            shown = text;
            fill(root, problems.slice(0, MOST), problems.length > MOST && h('p', {}, `… and ${problems.length - MOST} more.`));
        },
    };
}

/**
 * @param {import('../../components/queues.js').QueuePartition} p
 * @returns {HTMLElement[]}
 */
function problemsOf({ topic, partition, limits, deadLetterError }) {
    const name = `${topic}-${partition}`;
    const reached = limits.map(({ setting, offset }) => h('p', { class: 'hint' },
        h('strong', {}, name), setting === ISOLATION ? [' waits for ', h('a', { href: link(['transactions']) }, 'an open transaction'), '.']
            : [' has reached ', h('code', {}, setting), '. ', EFFECTS.get(setting) ?? 'No new record is read.'],
        offset !== null && [' The cause is ', recordLink(topic, partition, offset, `the record at offset ${offset}`), '.']));
    return deadLetterError === null ? reached : [
        h('p', { class: 'error' }, h('strong', {}, name), ` keeps its dead records, because they cannot be copied: ${deadLetterError}`),
        ...reached,
    ];
}

/**
 * @param {string} topic
 * @param {number | string} partition
 * @param {number | string} offset
 * @param {string} text
 */
export function recordLink(topic, partition, offset, text) {
    const query = { partition: String(partition), from: 'offset', offset: String(offset) };
    return h('a', { href: link(['topics', topic, 'records'], query) }, text);
}
