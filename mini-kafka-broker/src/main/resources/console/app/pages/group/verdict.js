// @ts-check
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { verdictBadge, verdictName } from '../../components/verdict.js';
import { h, setText } from '../../dom.js';
import { clock, count } from '../../format.js';
import { offer } from '../../permissions.js';
import { link } from '../../router.js';

/**
 * The verdict of a group with its reason, and the partitions that need attention.
 *
 * @param {string} groupId
 * @param {() => import('../../api.js').Call} calls
 * @param {(record: import('./reset.js').Skipped) => void} skip
 */
export function verdictPanel(groupId, calls, skip) {
    const badge = h('span', { class: 'badge' });
    const detail = h('span', {});
    const rates = h('small', {});
    const advice = h('p', { class: 'hint' });
    const problems = table({
        caption: 'Partitions that need attention',
        columns: [
            { title: 'Partition', text: (p) => `${p.topic}-${p.partition}` },
            { title: 'Problem', text: (p) => verdictName(p.code) },
            { title: 'Since', text: (p) => p.sinceMs === undefined ? '–' : clock(p.sinceMs) },
            {
                title: 'First unread',
                create: (p) => p.offset === undefined ? h('span', {}, '–') : openedRecordLink(p),
            },
            { title: '', create: remedy },
        ],
        key: (p) => `${p.code}/${p.topic}-${p.partition}/${p.offset}`,
        empty: 'No partition needs attention.',
        cards: true,
    });
    const { root } = panel('Verdict', { id: 'verdict', calls },
        h('div', { class: 'reads' }, h('p', {}, badge, ' ', detail), rates, advice), problems.root);
    root.hidden = true;

    /** @param {import('../../components/verdict.js').Problem} problem */
    function remedy({ code, topic, partition, offset }) {
        if (code === 'blocked') return h('a', { href: link(['transactions']) }, 'Show the transactions');
        if (code === 'expiring') return h('a', { href: link(['topics', topic, 'settings']) }, 'Show the retention');
        // Without a commit, the consumer may have begun at the end, and would go back.
        return ['stalled', 'not_moving'].includes(code) && offset !== undefined && offer(h('button', {
            type: 'button', 'aria-label': `Skip this record: offset ${offset} of ${topic}-${partition}`,
            onclick: () => skip({ topic, partition, offset }),
        }, 'Skip this record'), 'READ', 'group', groupId);
    }

    /** @param {import('../../components/verdict.js').Verdict | undefined} verdict */
    function update(verdict) {
        root.hidden = !verdict;
        if (!verdict) return;
        verdictBadge(badge, verdict);
        setText(detail, verdict.detail);
        rates.hidden = verdict.readPerMinute === undefined;
        setText(rates, `Committed ${count(verdict.readPerMinute ?? 0)}/min, written ${count(verdict.writtenPerMinute ?? 0)}/min`);
        advice.hidden = !verdict.advice;
        setText(advice, `What to do: ${verdict.advice ?? 'nothing'}.`);
        problems.root.hidden = verdict.problems.length === 0;
        problems.update(verdict.problems);
    }
    return { root, update };
}

/** @param {import('../../components/verdict.js').Problem} problem */
function openedRecordLink({ topic, partition, offset }) {
    const query = { partition: String(partition), from: 'offset', offset: String(offset), open: `${partition}:${offset}` };
    return h('a', { href: link(['topics', topic, 'records'], query) }, `record at offset ${offset}`);
}
