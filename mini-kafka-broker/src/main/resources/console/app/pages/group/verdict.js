// @ts-check
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { verdictBadge, verdictName } from '../../components/verdict.js';
import { h, setText } from '../../dom.js';
import { clock, count } from '../../format.js';
import { offer } from '../../permissions.js';
import { link } from '../../router.js';
import { committedIn } from './reset.js';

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
    const aboutKept = h('p', { class: 'hint' }, 'A skip ends the verdict, but these partitions have not moved. '
        + 'Skip another record only if the consumer’s log names it.');
    /** @type {(import('../../components/verdict.js').Problem & {committed: number})[]} of the last verdict that had any */
    let stalls = [];
    let hasChosenSkip = false;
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
        h('div', { class: 'reads' }, h('p', {}, badge, ' ', detail), rates, advice, aboutKept), problems.root);
    root.hidden = true;

    /** @param {import('../../components/verdict.js').Problem} problem */
    function remedy(problem) {
        const { code, topic, partition, offset } = problem;
        if (code === 'blocked') return h('a', { href: link(['transactions']) }, 'Show the transactions');
        if (code === 'expiring') return h('a', { href: link(['topics', topic, 'settings']) }, 'Show the retention');
        // Without a commit, the consumer may have begun at the end, and would go back.
        return isStall(problem) && offset !== undefined && offer(h('button', {
            type: 'button', 'aria-label': `Skip this record: offset ${offset} of ${topic}-${partition}`,
            onclick: () => {
                hasChosenSkip = true;
                skip({ topic, partition, offset });
            },
        }, 'Skip this record'), 'READ', 'group', groupId);
    }

    /**
     * The broker ends the verdict at the first skip, but another partition can have a bad record too.
     *
     * @param {import('../../samples.js').Group} group
     */
    function keptStalls(group) {
        const now = group.verdict?.problems.filter(isStall) ?? [];
        if (now.length > 0 || group.members.length > 0 || !hasChosenSkip) {
            stalls = now.map((p) => ({ ...p, committed: committedIn(group, p) }));
            hasChosenSkip &&= now.length > 0;
            return [];
        }
        stalls = stalls.filter((p) => p.committed === committedIn(group, p));
        return stalls;
    }

    /** @param {import('../../samples.js').Group} group */
    function update(group) {
        const { verdict } = group;
        const kept = keptStalls(group);
        root.hidden = !verdict;
        if (!verdict) return;
        verdictBadge(badge, verdict);
        setText(detail, verdict.detail);
        rates.hidden = verdict.readPerMinute === undefined;
        setText(rates, `Committed ${count(verdict.readPerMinute ?? 0)}/min, written ${count(verdict.writtenPerMinute ?? 0)}/min`);
        advice.hidden = !verdict.advice;
        setText(advice, `What to do: ${verdict.advice ?? 'nothing'}.`);
        aboutKept.hidden = kept.length === 0;
        problems.root.hidden = verdict.problems.length + kept.length === 0;
        problems.update([...verdict.problems, ...kept]);
    }
    return { root, update };
}

/** @param {import('../../components/verdict.js').Problem} problem */
function isStall({ code }) {
    return code === 'stalled' || code === 'not_moving';
}

/** @param {import('../../components/verdict.js').Problem} problem */
function openedRecordLink({ topic, partition, offset }) {
    const query = { partition: String(partition), from: 'offset', offset: String(offset), open: `${partition}:${offset}` };
    return h('a', { href: link(['topics', topic, 'records'], query) }, `record at offset ${offset}`);
}
