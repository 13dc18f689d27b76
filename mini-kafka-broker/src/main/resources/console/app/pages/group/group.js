// @ts-check
import { callForOne } from '../../api.js';
import { chart } from '../../components/chart.js';
import { ageOf, confirmGroupDeletion, groupName, stateBadge, totalLagText } from '../../components/groups.js';
import { figure, heading, panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { throughputPanel } from '../../components/throughput.js';
import { verdictBadge } from '../../components/verdict.js';
import { fill, h, setText } from '../../dom.js';
import { count, counted, short } from '../../format.js';
import { offer } from '../../permissions.js';
import { poll } from '../../poll.js';
import { link } from '../../router.js';
import { knownLagOf, oldestOf, onSamples, refresh, samples, waitsForTransaction } from '../../samples.js';
import { board, memberNames } from './board.js';
import { historyOf } from './history.js';
import { resetDialog } from './reset.js';
import { streamsPanels } from './streams.js';
import { verdictPanel } from './verdict.js';

/**
 * One group: who owns what, how far it is behind, and why that changed.
 *
 * @param {import('../../router.js').Visit} visit
 */
export function groupPage({ root, path, signal, title }) {
    const [groupId] = path;
    const name = groupName(groupId);
    title(name);
    const describe = { method: 'describeGroups', params: { groups: [groupId] } };
    const badge = h('span', { class: 'badge', id: 'group-state' });
    const pace = h('span', { class: 'badge', hidden: true });
    const members = figure('Members');
    const lag = figure('Lag', 'lag');
    const oldest = figure('Oldest unread');
    const epoch = figure('Epoch');
    const owners = board();
    const history = historyOf();
    const streams = streamsPanels(groupId, () => describe);
    const verdict = verdictPanel(groupId, () => describe, reset);
    const lagChart = chart({
        label: `Records that ${name} has not committed yet`,
        series: [{ name: 'records behind', colour: '--series-1' }],
        format: short,
        least: 10,
        signal,
    });
    const actions = h('span', { class: 'row-actions', hidden: true },
        offer(h('button', { type: 'button', id: 'reset', onclick: () => reset() }, 'Reset offsets'), 'READ', 'group', groupId),
        offer(h('button', { type: 'button', id: 'delete-group', onclick: deleteGroup }, 'Delete'), 'DELETE', 'group', groupId));
    /** @type {import('../../samples.js').Group | null} */
    let group = null;
    /** @type {(members: number) => void} */
    let tellDialog = () => {};
    /** @type {Map<string, string>} */
    let names = new Map();
    const partitionsTable = (/** @type {string[]} */ without) => table({
        caption: `Partitions of ${name}`,
        columns: /** @type {import('../../components/table.js').Column<import('../../samples.js').GroupPartition>[]} */ ([
            {
                title: 'Partition', sort: (p) => `${p.topic}-${p.partition}`,
                create: (p) => h('a', { href: link(['topics', p.topic, 'records'], { partition: String(p.partition) }) }, `${p.topic}-${p.partition}`),
            },
            { title: 'Owner', text: (p) => p.owner === null ? '–' : names.get(p.owner) ?? p.owner },
            { title: 'Committed', numeric: true, text: (p) => p.committedOffset < 0 ? '–' : count(p.committedOffset) },
            { title: 'End', numeric: true, text: (p) => p.lagUnknown ? '–' : count(p.logEndOffset) },
            { title: 'Lag', numeric: true, text: lagText, sort: (p) => p.lag },
            { title: 'Oldest unread', numeric: true, text: (p) => ageOf(p.lagMs), sort: (p) => p.lagMs ?? -1 },
        ]).filter((column) => !without.includes(column.title)),
        key: (p) => `${p.topic}-${p.partition}`,
        empty: 'This group owns nothing and has committed nothing.',
        cards: true,
    });
    const withOwners = partitionsTable([]);
    const withoutOwners = partitionsTable(['Owner']);
    const offsets = h('div', {});
    const ownersPanel = panel('Who owns what', { calls: () => describe }, owners.root);

    const details = h('div', { class: 'page' },
        h('div', { class: 'figures' }, members.root, lag.root, oldest.root, epoch.root),
        verdict.root,
        streams.root,
        ownersPanel.root,
        h('div', { class: 'columns' },
            panel('Lag', { calls: () => describe }, lagChart.root).root,
            panel('Rebalances', { calls: () => describe }, history.root).root),
        panel('Partitions', { calls: () => describe }, offsets).root,
        throughputPanel({ groupId }, signal));
    const missing = h('p', { id: 'no-group', class: 'note', hidden: true }, 'Check the name. A group appears when a consumer joins it or commits an offset.');

    fill(root,
        h('p', { class: 'crumbs' }, h('a', { href: '#/groups' }, 'Groups')),
        heading([name, ' ', badge, ' ', pace], actions),
        missing,
        details);

    const again = poll(async () => {
        const now = await callForOne(describe.method, describe.params, 'groups', signal);
        ownersPanel.works();
        group = now;
        show(now);
    }, { everyMs: 1000, signal, onError: fail });

    onSamples(signal, (s) => {
        if (s.queues.some((q) => q.groupId === groupId)) location.replace(link(['queues', groupId]));
    });

    /** @param {import('./reset.js').Skipped} [skipped] */
    function reset(skipped) {
        if (group) tellDialog = resetDialog(group, reload, skipped);
    }

    /** @param {Error} error */
    function fail(error) {
        details.hidden = false;
        (group?.streams ? streams : ownersPanel).fail(error);
    }

    function reload() {
        again();
        refresh();
    }

    /** @param {import('../../samples.js').Group} g */
    function show(g) {
        names = memberNames(g.members);
        actions.hidden = details.hidden = g.state === 'dead';
        missing.hidden = !details.hidden;
        stateBadge(badge, g);
        setText(members.value, count(g.members.length));
        setText(members.note, g.members.length === 0 ? 'nobody is there' : g.assignor === null ? 'no assignor yet' : `assignor ${g.assignor}${['classic', 'streams'].includes(g.type) ? `, ${g.type} protocol` : ''}`);
        setText(lag.value, totalLagText(g.partitions));
        const unknown = g.partitions.filter((p) => p.lagUnknown).length;
        setText(lag.note, `in ${unknown > 0 ? `${count(unknown)} of ` : ''}${counted(g.partitions.length, 'partition')}`);
        setText(oldest.value, ageOf(oldestOf(g)));
        setText(epoch.value, count(g.epoch));
        setText(epoch.note, 'goes up with each change');
        verdictBadge(pace, g.verdict);
        verdict.update(g);
        tellDialog(g.members.length);
        streams.update(g, names);
        ownersPanel.root.hidden = !!g.streams; // its tasks show the assignment
        if (!g.streams) owners.update(g);
        history.update(g.rebalances);
        const partitions = g.streams ? withoutOwners : withOwners;
        if (offsets.firstChild !== partitions.root) fill(offsets, partitions.root);
        partitions.update(g.partitions);
        showLag(g);
    }

    /** The chart ends with the lag that the figure above shows. */
    function showLag(/** @type {import('../../samples.js').Group} */ g) {
        const before = samples.history.filter((s) => s.lag.has(groupId));
        lagChart.update(
            [...before.map((s) => s.timeMs), Date.now()],
            [[...before.map((s) => s.lag.get(groupId) ?? null), knownLagOf(g)]]);
    }

    function deleteGroup() {
        confirmGroupDeletion(groupId, 'group', 'What it has committed is gone for good. Its members have to have left.'
            + (group?.streams ? ' Its changelog and repartition topics are not deleted.' : ''));
    }
}

/** @param {import('../../samples.js').GroupPartition} p */
function lagText(p) {
    return waitsForTransaction(p) ? `${count(p.lag)}, waits for a transaction` : totalLagText([p]);
}
