// @ts-check
import { AwayError, quoted } from '../../api.js';
import { errorBox } from '../../components/errors.js';
import { formDialog } from '../../components/form-dialog.js';
import { notify } from '../../components/notices.js';
import { fill, h, setText } from '../../dom.js';
import { count, counted } from '../../format.js';
import { preview } from '../../forms.js';
import { planDiscard, planRetry, targetsOf } from '../../letters/plan.js';
import { header } from '../../letters/read.js';
import { settle } from '../../letters/settle.js';
import { retrying } from '../../retrying.js';
import { refresh } from '../../samples.js';

/**
 * @typedef {import('../../letters/plan.js').Plan} Plan
 * @typedef {import('../../letters/read.js').Letter} Letter
 */

const MOST_NAMED = 10;

/**
 * Shows what a retry or a discard of dead letters will do, and then does exactly that.
 *
 * @param {string} groupId
 * @param {'Redrive' | 'Retry' | 'Discard'} action the first is for all waiting letters, the others are for one
 * @param {Letter | null} letter
 */
export function settleDialog(groupId, action, letter) {
    const closed = new AbortController();
    const effect = h('div', { class: 'stack', id: 'effect', role: 'status' });
    const accepted = h('input', { type: 'checkbox', name: 'force' });
    const progress = h('p', { hidden: true });
    /** @type {Plan | null} */
    let plan = null;
    const { dialog, update } = formDialog({
        title: letter ? `${action} a dead letter` : 'Redrive the dead letters',
        fields: [
            letter && h('pre', { tabindex: '0', 'aria-label': 'Dead letter' },
                `Key: ${preview(letter.key, 60, letter.decodedKey)}\nValue: ${preview(letter.value, 200, letter.decodedValue)}\n`
                + `Reason: ${header(letter, 'message')}`),
            effect,
            progress,
        ],
        submit: action,
        danger: action === 'Discard',
        ready: () => plan !== null && plan.steps.length > 0 && (accepted.checked || !needsConsent(plan)),
        calls: () => /** @type {any} */ (command(groupId, action, letter, accepted.checked)), // only the curl button uses it
        run,
    });
    dialog.addEventListener('close', () => closed.abort());
    load();

    async function load() {
        plan = null;
        accepted.checked = false;
        fill(effect, h('p', {}, 'Reading the dead letters …'));
        try {
            plan = await retrying(() => (action === 'Discard' ? planDiscard : planRetry)(groupId, letter, closed.signal));
            fill(effect, action === 'Discard' ? discardEffect(plan) : retryEffect(plan, accepted));
        } catch (e) {
            // The box for an AwayError says that nothing was done, but the run before this preview may have committed.
            const error = e instanceof AwayError ? new Error(`the dead letters cannot be read, because ${e.message}`) : e;
            fill(effect, errorBox(/** @type {Error} */ (error)));
        }
        update();
    }

    async function run() {
        if (!plan) return;
        const all = plan.steps.length;
        try {
            const done = await settle(plan, closed.signal, (settled) => {
                progress.hidden = false;
                setText(progress, `${count(settled)} of ${count(all)} are done.`);
            });
            notify(action === 'Discard' ? `${counted(done.length, 'dead letter')} discarded.`
                : `${counted(done.filter((step) => step.copy).length, 'dead letter')} copied back into the queue.`);
        } catch (e) {
            progress.hidden = true;
            if (closed.signal.aborted) notify(/** @type {Error} */ (e).message);
            else load(); // a plan is used only once
            throw e;
        } finally {
            refresh();
        }
    }
}

/** @param {Plan} plan */
function needsConsent({ readers, unchecked }) {
    return readers.length > 0 || unchecked.length > 0;
}

/** @param {Plan} plan */
function discardEffect({ topic }) {
    return h('p', {}, `No redrive will copy this dead letter, and the queue no longer counts it. Its record stays in ${topic}.`);
}

/**
 * @param {Plan} plan
 * @param {HTMLElement} accepted
 */
function retryEffect(plan, accepted) {
    const { topic, steps, readers, unchecked } = plan;
    if (steps.length === 0) return h('p', {}, `No dead letter of this queue is pending in ${topic}.`);
    const copies = steps.filter((step) => step.copy).length;
    const targets = named(targetsOf(plan));
    return [
        copies > 0 && h('p', {}, h('strong', {}, counted(copies, 'dead letter')), ` will be copied from ${topic} to ${targets}. `,
            'A copy is a new record in the original partition, without a delay.'),
        copies < steps.length && h('p', { class: 'hint' }, `${counted(steps.length - copies, 'dead letter')} will be skipped for good: `
            + 'without a copy of the record, or from a partition that the queue does not read.'),
        plan.hasMore && h('p', { class: 'hint' }, 'More may be pending than the console reads at once. Redrive again afterwards, or use ',
            h('code', {}, 'mini-kafka queues redrive'), '.'),
        copies > 0 && plan.readsAborted && h('small', {},
            'If this is interrupted, workers can get a record twice, because share.isolation.level of the queue is not read_committed.'),
        readers.length > 0 && h('p', { class: 'hint' }, `Other groups read ${targets}, and will get the records again: ${named(readers)}.`),
        unchecked.length > 0 && h('p', { class: 'hint' },
            `Other groups may read ${named(unchecked)}, and get the records again. You have no permission to see the settings that name them.`),
        needsConsent(plan) && h('label', { class: 'check' }, accepted, 'Copy anyway'),
    ];
}

/** @param {string[]} names */
function named(names) {
    return names.slice(0, MOST_NAMED).join(', ') + (names.length > MOST_NAMED ? ` and ${count(names.length - MOST_NAMED)} more` : '');
}

/**
 * The calls of a transaction depend on each other's results, so fixed curl commands could copy a letter twice.
 *
 * @param {string} groupId
 * @param {string} action
 * @param {Letter | null} letter
 * @param {boolean} force
 */
function command(groupId, action, letter, force) {
    return '# This is a transaction of several calls, which the command line makes:\n'
        + `mini-kafka queues ${action === 'Discard' ? 'discard' : 'redrive'}${letter ? ` --at ${letter.partition}:${letter.offset}` : ''}`
        + `${force ? ' --force' : ''} -b ${quoted(location.host)} -- ${quoted(groupId)}`;
}
