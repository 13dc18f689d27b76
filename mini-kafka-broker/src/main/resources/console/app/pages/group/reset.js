// @ts-check
import { call, throwFirstError } from '../../api.js';
import { errorBox } from '../../components/errors.js';
import { field, integer, select } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { groupName } from '../../components/groups.js';
import { notify } from '../../components/notices.js';
import { table } from '../../components/table.js';
import { timeField } from '../../components/time-field.js';
import { fill, h, setText } from '../../dom.js';
import { count, counted } from '../../format.js';

/** @typedef {{topic: string, partition: number, offset: number}} Skipped a record that the group is to skip */

const POLICY_VIOLATION = 44;
const LOOK_AGAIN = 'Close this dialog, and look at its verdict again.';

/**
 * Moves what a group has committed, in two steps: the broker tells where offsets would go, and only what it told is done. The
 * second call names the old and the new offsets, so it can be repeated, and fails if the group has moved meanwhile.
 *
 * @param {import('../../samples.js').Group} group
 * @param {() => void} done
 * @param {Skipped} [skipped] replaces the fields. It is skipped only from the offset that `group` has
 * @returns {(members: number) => void} takes the number of members that the group has now
 */
export function resetDialog(group, done, skipped) {
    const topics = [...new Set(group.partitions.map((p) => p.topic))];
    const topic = select([['', 'all topics'], .../** @type {[string, string][]} */ (topics.map((t) => [t, t]))], {
        name: 'topic', autofocus: true, value: skipped?.topic ?? (topics.length === 1 ? topics[0] : ''), onchange: showPartitions,
    });
    const partition = select([], { name: 'partition' });
    const partitionField = field('Partition', partition);
    const to = select([
        ['earliest', 'the first record'], ['latest', 'after the last record'], ['time', 'a time …'],
        ['offset', 'an offset …'], ['shift', 'so many records on or back …'],
    ], { name: 'to', value: skipped && 'offset', onchange: showFields });
    const at = timeField('');
    const number = h('input', { type: 'number', name: 'number', value: String(skipped ? skipped.offset + 1 : 0) });
    const numberField = field('Number', number, 'For a shift: back with a minus.');
    const failure = h('div', { class: 'stack' });
    const preview = table({
        caption: 'What would change',
        columns: [
            { title: 'Partition', text: (p) => `${p.topic}-${p.partition}` },
            { title: 'Now', numeric: true, text: (p) => p.oldOffset < 0 ? 'none' : count(p.oldOffset) },
            { title: 'Then', numeric: true, text: (p) => p.error ? '–' : count(p.offset) },
            { title: 'Difference', numeric: true, text: (p) => p.error ? p.error.message : p.oldOffset < 0 ? '' : signed(p.offset - p.oldOffset) },
        ],
        key: (p) => `${p.topic}-${p.partition}`,
        empty: '',
    });
    const look = h('button', { type: 'submit', id: 'preview-reset', onclick: previewed }, 'Preview');
    /** @type {import('../../api.js').Call | null} what applying calls, once it was previewed */
    let planned = null;
    let changes = 0;
    let members = -1;
    const aboutMembers = h('p', { class: 'hint' });
    const aboutSkip = skipped && skipText(skipped, committedIn(group, skipped));

    const fields = h('div', { class: 'stack', oninput: outdated },
        aboutSkip,
        aboutMembers,
        group.streams && !skipped && h('p', { class: 'hint' }, 'A streams application keeps its state, so records that it reads again count twice.'),
        !skipped && [field('Of', topic), partitionField, field('To', to), at.root, numberField],
        failure,
        preview.root);
    const { dialog, update } = formDialog({
        title: `${skipped ? 'Skip a record' : 'Reset offsets'} of ${groupName(group.groupId)}`,
        fields,
        submit: skipped ? 'Skip' : 'Reset',
        danger: true,
        ready: () => planned !== null,
        calls: () => planned ?? request(true),
        run: applied,
    });
    const apply = /** @type {HTMLElement} */ (dialog.querySelector('footer [type=submit]'));
    apply.id = 'apply-reset';
    apply.before(look); // Enter presses the first one
    showFields();
    showPartitions();
    if (skipped) partition.value = String(skipped.partition);
    showMembers(group.members.length);
    return showMembers;

    /** @param {number} now */
    function showMembers(now) {
        if (now === members || !dialog.open) return;
        members = now;
        aboutMembers.hidden = now === 0;
        setText(aboutMembers, `The group has ${counted(now, 'member')}. Stop its consumers first.`);
        if (now === 0 && skipped) previewed();
        else if (now === 0) fill(failure);
    }

    /** @param {{topic: string, partition: number, oldOffset: number}} now */
    function requireUnmoved(now) {
        const before = committedIn(group, now);
        aboutSkip.hidden = now.oldOffset !== before;
        if (!aboutSkip.hidden) return;
        const [from, until] = [before, now.oldOffset].map((offset) => offset < 0 ? 'none' : count(offset));
        throw new Error(`The group has moved from offset ${from} to ${until} in ${now.topic}-${now.partition}, so nothing is skipped. ${LOOK_AGAIN}`);
    }

    function showPartitions() {
        partitionField.hidden = topic.value === '';
        fill(partition, h('option', { value: '' }, 'all'),
            group.partitions.filter((p) => p.topic === topic.value).map((p) => h('option', { value: String(p.partition) }, String(p.partition))));
    }

    function showFields() {
        at.root.hidden = to.value !== 'time';
        numberField.hidden = to.value !== 'offset' && to.value !== 'shift';
    }

    /** What was previewed is not what is asked for any more. */
    function outdated() {
        changes++;
        planned = null;
        update();
        preview.update([]);
        fill(failure);
    }

    /** @param {boolean} dryRun */
    async function request(dryRun) {
        const target = to.value === 'time' ? { time: await at.readMs() }
            : to.value === 'offset' ? { offset: integer(number, 'The offset') }
            : to.value === 'shift' ? { shift: integer(number, 'The shift') }
            : to.value;
        const partitions = group.partitions
            .filter((p) => topic.value === '' || p.topic === topic.value)
            .filter((p) => partition.value === '' || String(p.partition) === partition.value)
            .map((p) => ({ topic: p.topic, partition: p.partition, to: target }));
        return { method: 'alterOffsets', params: { groupId: group.groupId, dryRun, partitions } };
    }

    /** @param {Event} [event] */
    async function previewed(event) {
        event?.preventDefault();
        outdated();
        const began = changes;
        try {
            const { method, params } = await request(true);
            const { topics: known } = await call('metadata', { topics });
            const { partitions } = await call(method, params);
            if (began !== changes) return; // the response belongs to an older choice
            if (skipped && !partitions[0].error) requireUnmoved(partitions[0]);
            preview.update(partitions);
            const moved = partitions.filter((p) => !p.error);
            if (moved.length === 0) {
                throwFirstError(partitions);
                throw new Error('there is nothing to reset: the group has no partitions of this topic');
            }
            const confirmed = moved.map((p) => ({
                topic: p.topic, partition: p.partition, to: { offset: p.offset }, oldOffset: p.oldOffset,
                topicId: known.find(({ name }) => name === p.topic).topicId,
            }));
            planned = { method, params: { groupId: group.groupId, dryRun: false, partitions: confirmed } };
            update();
        } catch (e) {
            if (began === changes) fill(failure, errorBox(/** @type {Error} */ (e)));
        }
    }

    /** @param {import('../../api.js').Call} reset */
    async function applied({ method, params }) {
        const { partitions } = await call(method, params).catch((e) => {
            if (!skipped || e.code !== POLICY_VIOLATION) throw e;
            outdated();
            aboutSkip.hidden = true;
            throw new Error(`The group is no longer at this record, so nothing is skipped: ${e.message}. ${LOOK_AGAIN}`);
        });
        done();
        if (params === planned?.params) preview.update(partitions);
        throwFirstError(partitions);
        notify(`${counted(partitions.length, 'offset')} of ${groupName(group.groupId)} ${partitions.length === 1 ? 'is' : 'are'} reset.`);
    }
}

/**
 * @param {import('../../samples.js').Group} group
 * @param {{topic: string, partition: number}} place
 */
export function committedIn(group, { topic, partition }) {
    return group.partitions.find((p) => p.topic === topic && p.partition === partition)?.committedOffset ?? -1;
}

/**
 * The verdict names the first record that every consumer receives, which need not be the one that fails.
 *
 * @param {Skipped} skipped
 * @param {number} committed
 */
function skipText({ topic, partition, offset }, committed) {
    return h('div', { class: 'stack' },
        h('p', {}, `The group will never process the record at offset ${offset} of ${topic}-${partition}. Its other partitions keep their offsets.`),
        committed < offset && h('p', {}, h('strong', {}, `The group is at offset ${committed}, before this record.`),
            ' A read_uncommitted consumer can be stuck at an aborted record in between. '
            + `In that case, keep this record: use Reset offsets to move the partition to offset ${offset}.`),
        h('p', { class: 'hint' }, 'If the consumer’s log names a later record, do not skip this one. Run the consumer with max.poll.records=1 '
            + 'until the group stops at that record. Reset offsets can also pass it, but drops the unread records before it.'));
}

/** @param {number} n */
function signed(n) {
    return n > 0 ? `+${count(n)}` : n === 0 ? 'same' : `−${count(-n)}`;
}
