// @ts-check
import { call, readiness } from '../api.js';
import { brokersPanel, lackingPanel } from '../components/brokers.js';
import { backupTile } from '../components/bucket.js';
import { chart } from '../components/chart.js';
import { errorBox } from '../components/errors.js';
import { ageOf, groupLink, totalLagText } from '../components/groups.js';
import { mirrorsPanel } from '../components/mirrors-panel.js';
import { watchBrokers } from '../components/other-brokers.js';
import { figure, heading, panel } from '../components/panel.js';
import { describeQueues, queuesTable, total } from '../components/queues.js';
import { table } from '../components/table.js';
import { throughputPanel } from '../components/throughput.js';
import { attentionRank, needsAttention, VERDICT_COLUMN } from '../components/verdict.js';
import { BY_OFFSETS, isInternal, rateText, recordsText } from '../components/topics.js';
import { connection } from '../connection.js';
import { fill, h, setText } from '../dom.js';
import { bytes, clock, count, counted, short } from '../format.js';
import { poll } from '../poll.js';
import { link } from '../router.js';
import { lagOf, oldestOf, onSamples, samples } from '../samples.js';
import { firstStep } from './first-step.js';

/** What one wants to see first: whether all is well, how much is going on, and how full the disk is. */

const CALLS = [
    { method: 'describeLogDirs', params: {} },
    { method: 'listGroups', params: {} },
];

/** @type {import('../router.js').Page} */
export function overviewPage({ root, signal, title }) {
    title('Overview');
    const health = figure('Health', 'health');
    const rate = figure('Written', 'written');
    const topics = figure('Topics');
    const groups = figure('Groups', 'groups');
    const disk = figure('Disk');
    const gauge = h('meter', { min: 0, max: 1, low: 0.8, high: 0.95, optimum: 0, 'aria-label': 'Disk in use' });
    disk.root.append(gauge);
    const problems = h('div', {});
    const brokerProblems = h('div', { id: 'broker-problems' });

    const perS = (/** @type {number} */ n) => `${short(n)}/s`;
    const records = chart({
        label: 'Records written and committed by groups each second',
        series: [{ name: 'written', colour: '--series-1' }, { name: 'committed by groups', colour: '--series-2' }],
        format: perS,
        least: 10,
        signal,
    });
    const size = chart({
        label: 'Bytes that logs grow by each second',
        series: [{ name: 'logs grow by', colour: '--series-3' }],
        format: (n) => `${bytes(n)}/s`,
        least: 1024,
        binary: true,
        signal,
    });
    const recordsPanel = panel('Records', { calls: () => CALLS }, records.root);
    const busiest = table({
        caption: 'Topics by what is written to them',
        columns: [
            { title: 'Topic', wide: true, create: (t) => h('a', { href: link(['topics', t.name]) }, t.name) },
            { title: 'Records/s', numeric: true, text: rateText },
            { title: 'Records', numeric: true, text: recordsText },
            { title: 'On disk', numeric: true, text: (t) => `${t.unknown > 0 && t.sizeBytes >= 0 ? '≥ ' : ''}${bytes(t.sizeBytes)}` },
        ],
        key: (t) => t.name,
        empty: 'There are no topics yet.',
        filter: false,
        most: 8,
    });
    const behind = table({
        caption: 'Groups that need attention, and then by how far they are behind',
        columns: [
            { title: 'Group', wide: true, create: groupLink },
            { title: 'State', text: (g) => g.state },
            VERDICT_COLUMN,
            { title: 'Lag', numeric: true, text: (g) => totalLagText(g.partitions) },
            { title: 'Oldest', numeric: true, text: (g) => ageOf(oldestOf(g)) },
        ],
        key: (g) => g.groupId,
        empty: 'There are no groups yet.',
        filter: false,
        cards: true,
        most: 8,
    });

    const queues = queuesTable('Queues by their unfinished records', 8);
    const queuesPanel = panel('Queues', { id: 'queues', calls: () => describeQueues(samples.last?.queues ?? []) }, queues.root);
    queuesPanel.root.hidden = true;

    const brokers = brokersPanel();
    const lacking = lackingPanel();

    /** @type {{isReady: boolean, broker: string} | null} null until the broker has answered */
    let answer = null;
    /** @type {number[]} */
    let unready = [];
    watchBrokers(signal, (found) => {
        unready = [...new Set(found.map(({ broker }) => broker))];
        fill(brokerProblems, found.map(({ broker, text }) => errorBox(new Error(`Broker ${broker}: ${text}`))));
        showHealth();
    });
    let troubled = 0;
    const mirrors = mirrorsPanel(signal, (now) => {
        troubled = now;
        showHealth();
    });
    const figures = h('div', { class: 'figures' }, health.root, rate.root, topics.root, groups.root, disk.root);
    let isBackupTroubled = false;
    const backup = backupTile(figures, signal, (now) => {
        isBackupTroubled = now;
        showHealth();
    });

    fill(root,
        heading('Overview'),
        problems,
        brokerProblems,
        figures,
        backup,
        mirrors,
        brokers.root,
        lacking.root,
        firstStep(signal),
        h('div', { class: 'columns' },
            recordsPanel.root,
            panel('Growth', { calls: () => CALLS[0] }, size.root).root,
            panel('Busiest topics', { calls: () => CALLS[0] }, busiest.root, h('p', { class: 'note' }, BY_OFFSETS)).root,
            panel('Groups', { calls: () => describeGroups(samples.last) }, behind.root).root),
        queuesPanel.root,
        throughputPanel({}, signal));

    onSamples(signal, (s) => {
        recordsPanel.works();
        showHealth();
        brokers.update(s.cluster);
        lacking.update(s.cluster);
        setText(rate.value, s.hasRates ? perS(s.recordsPerS) : '–');
        setText(rate.note, !s.hasRates ? 'measuring…' : s.totalBytes < 0 ? '' : `${bytes(s.bytesPerS)}/s to disk`);
        const own = [...s.topics.values()].filter((t) => !isInternal(t.name));
        setText(topics.value, count(own.length));
        setText(topics.note, counted(own.reduce((all, t) => all + t.partitions, 0), 'partition'));
        setText(groups.value, count(s.groups.length));
        const inTrouble = s.groups.filter(needsAttention).length;
        groups.root.dataset.state = inTrouble > 0 ? 'warn' : '';
        setText(groups.note, (inTrouble > 0 ? `${count(inTrouble)} ${inTrouble === 1 ? 'needs' : 'need'} attention\n` : '')
            + `${counted(s.groups.reduce((sum, g) => sum + g.members.length, 0), 'member')}, `
            + `lag ${totalLagText(s.groups.flatMap((g) => g.partitions))}`);
        const { totalBytes, usableBytes, owner } = fullestDisk(s);
        const isShown = totalBytes >= 0;
        setText(disk.value, isShown ? `${bytes(usableBytes)} free` : '–');
        setText(disk.note, isShown ? `of ${bytes(totalBytes)}${owner}; ${bytes(sum(own))} in topics` : 'You may not see it.');
        gauge.value = totalBytes > 0 ? (totalBytes - usableBytes) / totalBytes : 0;
        gauge.title = `${Math.round(gauge.value * 100)} % in use`;
        const times = samples.history.map((p) => p.timeMs);
        records.update(times, [samples.history.map((p) => p.recordsPerS), samples.history.map((p) => p.consumedPerS)]);
        size.update(times, [samples.history.map((p) => p.bytesPerS)]);
        busiest.update(own.sort((a, b) => b.recordsPerS - a.recordsPerS || b.records - a.records));
        behind.update([...s.groups].sort((a, b) => attentionRank(a) - attentionRank(b) || lagOf(b) - lagOf(a)));
        queuesPanel.root.hidden = s.queues.length === 0;
        queues.update([...s.queues].sort((a, b) => total(b.partitions, 'lag') - total(a.partitions, 'lag')));
    }, (error) => {
        recordsPanel.fail(error);
        showHealth();
    });

    const showAway = () => {
        if (connection.awaySince === 0) return; // the next answer says how it is
        answer = null;
        setText(health.value, 'No answer');
        health.root.dataset.state = 'away';
        setText(health.note, `since ${clock(connection.awaySince)}`);
        fill(problems);
    };
    connection.addEventListener('change', showAway, { signal });
    showAway();
    poll(async () => {
        const [ready, version] = await Promise.all([readiness(), call('apiVersions', {}, signal)]);
        answer = { isReady: ready.status === 'ready', broker: `broker ${version.brokerId}, version ${version.software.version}` };
        showHealth();
        fill(problems, (ready.problems ?? []).map((problem) => errorBox(new Error(problem))));
    }, { everyMs: 3000, signal });

    function showHealth() {
        if (answer === null || (samples.last === null && samples.error === null)) return;
        const outages = samples.error ? [{ kind: 'bad', text: 'The state of the cluster cannot be read.' }] : samples.last?.outages ?? [];
        const troubles = [
            ...outages.slice(0, 1).map((outage) => outage.text.replace(/[:.].*/s, '')),
            ...unready.map((id) => `broker ${id} is not ready`),
            ...(troubled > 0 ? [`${counted(troubled, 'mirror')} in trouble`] : []),
            ...(isBackupTroubled ? ['backup in trouble'] : []),
        ];
        const [text, state] = !answer.isReady ? ['Not ready', 'bad'] : outages[0]?.kind === 'bad' ? ['Outage', 'bad']
            : troubles.length > 0 ? ['Needs attention', 'warn'] : ['Ready', 'good'];
        setText(health.value, text);
        health.root.dataset.state = state;
        setText(health.note, [...troubles, answer.broker].join('\n'));
    }
}

/**
 * The disk that is full first.
 *
 * @param {import('../samples.js').Sample} s
 */
function fullestDisk(s) {
    const disks = (s.cluster?.brokers ?? []).flatMap((b) => b.disk ?? []);
    const [fullest] = disks.sort((a, b) => a.usableBytes / a.totalBytes - b.usableBytes / b.totalBytes);
    return fullest ? { ...fullest, owner: ` on broker ${fullest.broker}` } : { ...s, owner: '' };
}

/** @param {import('../samples.js').TopicSum[]} topics */
function sum(topics) {
    return topics.reduce((total, t) => total + t.sizeBytes, 0);
}

/** @param {import('../samples.js').Sample | null} s */
function describeGroups(s) {
    return { method: 'describeGroups', params: { groups: (s?.groups ?? []).map((g) => g.groupId) } };
}
