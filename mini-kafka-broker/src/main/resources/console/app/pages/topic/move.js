// @ts-check
import { call, throwFirstError } from '../../api.js';
import { field, select } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { describeTopic } from '../../components/topics.js';
import { fill, h, setText } from '../../dom.js';
import { bytes, count, counted } from '../../format.js';
import { offer } from '../../permissions.js';
import { onSamples, refresh } from '../../samples.js';

/**
 * Where the partitions of a topic are in a cluster, and how to move them.
 *
 * @typedef {import('../../cluster.js').Broker & {rack?: string}} Broker
 * @typedef {import('../../cluster.js').Replicas & {adding?: number[], removing?: number[], sizeBytes?: number}} Partition
 * @typedef {{partition: Partition, to: number[], added: number[]}} Move
 */

/**
 * It stays hidden on a single broker.
 *
 * @param {string} topic
 * @param {AbortSignal} signal
 */
export function placementPanel(topic, signal) {
    /** @type {Broker[]} */
    let brokers = [];
    /** @type {Partition[]} */
    let partitions = [];
    const having = (/** @type {(p: Partition) => boolean | undefined} */ has) => count(partitions.filter(has).length);
    const list = table({
        caption: `Brokers of ${topic}`,
        columns: [
            { title: 'Broker', text: brokerName },
            { title: 'Leads', numeric: true, text: ({ id }) => having((p) => p.leader === id) },
            { title: 'Replicas', numeric: true, text: ({ id }) => having((p) => p.replicas.includes(id)) },
            { title: 'Arriving', numeric: true, text: ({ id }) => having((p) => p.adding?.includes(id)) },
            { title: 'Leaving', numeric: true, text: ({ id }) => having((p) => p.removing?.includes(id)) },
        ],
        key: (broker) => String(broker.id),
        empty: 'No brokers.',
        filter: false,
    });
    const cancel = h('button', {
        type: 'button', id: 'cancel-moves', hidden: true, onclick: () => cancelDialog(topic, partitions.filter(isMoving)),
    }, 'Cancel the moves');
    const move = h('button', { type: 'button', id: 'move-partitions', onclick: () => openMoveDialog() }, 'Move partitions');
    const all = panel('Placement', { id: 'placement', actions: offer(h('span', { class: 'row-actions' }, cancel, move), 'ALTER', 'cluster') }, list.root);
    async function openMoveDialog() {
        const [chosen, now] = [brokers, partitions];
        const configs = await call('describeConfigs', { topics: [topic] }, signal).then((result) => result.topics[0].configs, () => []);
        const minIsr = Number(configs?.find((/** @type {any} */ config) => config.name === 'min.insync.replicas')?.value ?? 1);
        if (!signal.aborted) moveDialog(topic, now, chosen, minIsr);
    }
    all.root.hidden = true;
    onSamples(signal, ({ cluster, partitions: logs }) => {
        const sizes = new Map(logs.filter((log) => log.topic === topic).map((log) => [log.partition, log.sizeBytes]));
        brokers = cluster?.brokers.filter(({ role }) => role !== 'controller') ?? [];
        partitions = cluster?.partitions.filter((p) => p.topic === topic).map((p) => ({ ...p, sizeBytes: sizes.get(p.partition) })) ?? [];
        all.root.hidden = partitions.length === 0;
        cancel.hidden = !partitions.some(isMoving);
        list.update(brokers);
    });
    return all.root;
}

/** @param {Broker} broker */
function brokerName({ id, rack, state, leaving }) {
    const notes = [rack, state !== 'active' && 'not running', leaving && 'being removed'].filter(Boolean);
    return notes.length > 0 ? `${id} (${notes.join(', ')})` : String(id);
}

/** @param {Partition} partition */
function isMoving({ adding = [], removing = [] }) {
    return adding.length + removing.length > 0;
}

/** @param {Partition} partition the replicas that it has when its running move has ended */
function targetOf({ replicas, removing = [] }) {
    return replicas.filter((id) => !removing.includes(id));
}

/**
 * @param {string} topic
 * @param {Partition[]} partitions
 * @param {Broker[]} brokers
 * @param {number} minIsr
 */
function moveDialog(topic, partitions, brokers, minIsr) {
    const which = select([['', 'All'], ...partitions.map(({ partition }) => /** @type {[string, string]} */ ([`${partition}`, `${partition}`]))],
        { name: 'partition' });
    const factor = h('input', { type: 'number', name: 'replicas', min: 1, max: brokers.length, required: true, value: targetOf(partitions[0]).length });
    const boxes = brokers.map(({ id, leaving }) => h('input', {
        type: 'checkbox', name: `broker-${id}`, disabled: leaving, checked: !leaving && partitions.some((p) => targetOf(p).includes(id)),
    }));
    const summary = h('p', { id: 'move-summary', role: 'status' });
    const warnings = h('div', { id: 'move-warnings', class: 'stack' });
    const preview = table({
        caption: 'Preview of the moves',
        columns: [
            { title: 'Partition', numeric: true, text: (/** @type {Move} */ move) => String(move.partition.partition) },
            { title: 'Now on', text: (move) => move.partition.replicas.join(', ') },
            { title: 'Afterwards on', text: (move) => move.to.join(', ') },
            { title: 'To copy', numeric: true, text: (move) => copied([move]) },
        ],
        key: (move) => String(move.partition.partition),
        empty: '',
        cards: true,
    });
    /** @type {Move[]} */
    let moves = [];
    let asked = '';

    /** Asks for a plan when the choice has changed. Until it comes, nothing can be submitted. */
    function plan() {
        const chosen = brokers.filter((_, i) => boxes[i].checked);
        const params = { topic, partition: Number(which.value || -1), brokers: chosen.map(({ id }) => id), replicationFactor: Math.max(0, Number(factor.value)) };
        const question = JSON.stringify(params);
        if (question !== asked) {
            asked = question;
            show([], chosen, chosen.length > 0 ? 'Planning…' : 'Choose at least one broker.');
            const settle = (/** @type {{partition: number, replicas: number[]}[]} */ planned, failure = '') => {
                if (question !== asked) return;
                show(planned, chosen, failure);
                update();
            };
            if (chosen.length > 0) call('planMoves', params).then((result) => settle(result.partitions), (e) => settle([], e.message));
        }
        return moves.length > 0;
    }

    /**
     * @param {{partition: number, replicas: number[]}[]} planned
     * @param {Broker[]} chosen
     * @param {string} note replaces the summary
     */
    function show(planned, chosen, note) {
        const targets = new Map(planned.map(({ partition, replicas }) => [partition, replicas]));
        moves = partitions.flatMap((partition) => {
            const to = targets.get(partition.partition);
            return to ? [{ partition, to, added: to.filter((id) => !partition.isr.includes(id) && !targetOf(partition).includes(id)) }] : [];
        });
        setText(summary, note || (moves.length === 0 ? 'Nothing would move. Choose other brokers, or another number of replicas.'
            : `This changes ${counted(moves.length, 'partition')} and copies ${copied(moves)}. The first broker is the preferred leader.`));
        fill(warnings, risksOf(moves, chosen, minIsr).map((text) => h('p', { class: 'hint' }, text)));
        preview.root.hidden = moves.length === 0;
        preview.update(moves);
    }

    const { update } = formDialog({
        title: `Move partitions of ${topic}`,
        fields: [
            h('div', { class: 'side-by-side' }, field('Partition', which), field('Replicas', factor)),
            h('fieldset', {}, h('legend', {}, 'To these brokers'),
                h('div', { class: 'move-brokers' }, brokers.map((broker, i) => h('label', { class: 'check' }, boxes[i], brokerName(broker))))),
            summary, warnings, preview.root,
        ],
        submit: 'Move',
        ready: plan,
        calls: () => reassignment(topic, moves.map(({ partition, to }) => [partition.partition, to])),
        dangers: () => changesOf(topic, moves.map(({ partition }) => partition)),
        run: (request) => send(request, 'The move has begun. Clients can use the topic meanwhile.'),
    });
}

/** @param {Move[]} moves */
function copied(moves) {
    return moves.some(({ partition, added }) => added.length > 0 && partition.sizeBytes === undefined)
        ? 'an unknown size'
        : bytes(moves.reduce((sum, { partition, added }) => sum + (partition.sizeBytes ?? 0) * added.length, 0));
}

/**
 * @param {Move[]} moves
 * @param {Broker[]} chosen
 * @param {number} minIsr
 * @returns {string[]}
 */
function risksOf(moves, chosen, minIsr) {
    const named = (/** @type {(move: Move) => boolean} */ has, /** @type {string} */ text) =>
        moves.some(has) ? [`${text}: ${counted(moves.filter(has).length, 'partition')}.`] : [];
    return [
        ...named(({ partition, to }) => to.length < targetOf(partition).length, 'Fewer replicas survive fewer failures'),
        ...named(({ to }) => to.length < minIsr, `Fewer replicas than min.insync.replicas (${minIsr})`),
        ...named(({ partition }) => partition.leader < 0, 'Nothing can be copied until there is a leader again'),
        ...named(({ partition }) => isMoving(partition), 'This replaces a running move'),
        ...chosen.flatMap(({ id, state, disk }) => {
            const arriving = moves.filter(({ added }) => added.includes(id));
            const size = arriving.reduce((sum, { partition }) => sum + (partition.sizeBytes ?? 0), 0);
            if (arriving.length > 0 && state !== 'active') {
                const waits = arriving.some(({ partition, to }) => partition.replicas.some((old) => !to.includes(old)));
                return [`Broker ${id} is not running, so ${waits ? 'the move waits for it' : 'its new replicas are out of sync until it returns'}.`];
            }
            return disk && size > disk.usableBytes ? [`Broker ${id} gets ${bytes(size)}, but has only ${bytes(disk.usableBytes)} free.`] : [];
        }),
    ];
}

/**
 * @param {string} topic
 * @param {Partition[]} moving
 */
function cancelDialog(topic, moving) {
    formDialog({
        title: `Cancel the moves of ${topic}`,
        fields: h('p', {}, `This keeps the old replicas of ${counted(moving.length, 'partition')}, and deletes the new copies. `
            + 'The order of the replicas may change, and with it the preferred leader.'),
        submit: 'Stop moving',
        calls: () => reassignment(topic, moving.map(({ partition }) => [partition, []])),
        dangers: () => changesOf(topic, moving),
        run: (request) => send(request, 'The moves are cancelled.'),
    });
}

/**
 * @param {string} topic
 * @param {Partition[]} shown
 * @returns {Promise<string[]>} a sentence for each one that has other replicas now
 */
async function changesOf(topic, shown) {
    const { partitions } = await describeTopic(topic);
    return partitions.filter((now) => shown.some((p) => p.partition === now.partition && p.replicas.join() !== now.replicas.join()))
        .map((now) => `partition ${now.partition} has just been moved, and is on the brokers ${now.replicas.join(', ')} now`);
}

/**
 * @param {string} topic
 * @param {[partition: number, replicas: number[]][]} targets
 */
function reassignment(topic, targets) {
    return { method: 'reassignPartitions', params: { partitions: targets.map(([partition, replicas]) => ({ topic, partition, replicas })) } };
}

/**
 * @param {import('../../api.js').Call} request
 * @param {string} notice
 */
async function send({ method, params }, notice) {
    const { partitions } = await call(method, params);
    refresh();
    throwFirstError(partitions);
    notify(notice);
}
