// @ts-check
import { AwayError, BrokerError, call, throwFirstError } from '../api.js';
import { counted } from '../format.js';
import { RETRY_FOR_MS, retrying } from '../retrying.js';
import { metadataOf, readPositions, redriveId, withSettled } from './position.js';

/**
 * Carries out a plan. Each transaction writes some copies and commits the position after them, so each letter is copied once, wherever
 * this stops. The transactional id is that of the command line: whoever starts later fences the other one.
 *
 * @typedef {import('./plan.js').Plan} Plan
 * @typedef {import('./plan.js').Step} Step
 * @typedef {{transactionalId: string, producerId: number, producerEpoch: number}} Producer
 */

const LETTERS_AT_ONCE = 500;
const TRANSACTION_TIMEOUT_MS = 30_000; // if the page is closed, its open transaction holds up the workers for so long

/** @type {Record<string, string>} by error */
const ADVICE = {
    MESSAGE_TOO_LARGE: 'The console cannot compress records; mini-kafka queues redrive can.',
    OFFSET_METADATA_TOO_LARGE: 'Too many dead letters are settled out of order. Retry or discard the oldest ones first, or raise offset.metadata.max.bytes.',
    PRODUCER_FENCED: 'Another redrive or discard of this queue has started.',
};

/**
 * @param {Plan} plan
 * @param {AbortSignal} signal stops it after the current transaction
 * @param {(settled: number) => void} onProgress
 * @returns {Promise<Step[]>} those that were done
 */
export async function settle(plan, signal, onProgress) {
    const transactionalId = redriveId(plan.groupId);
    await send('findCoordinator', { keyType: 'transaction', key: transactionalId }); // a cluster creates its transaction log for this
    /** @type {Producer} */
    let producer = { transactionalId, ...await send('initProducerId', { transactionalId, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS }) };
    // Earlier redrives have ended now, and a later one fences this one. So only now is the position certain.
    const positions = await retrying(() => readPositions(plan.groupId, plan.parts, true));
    if (JSON.stringify(positions) !== JSON.stringify(plan.parts.map((part) => part.position))) {
        throw new Error('Dead letters of this queue have been retried or discarded meanwhile. Nothing was changed; check the effect again.');
    }
    let done = 0;
    while (done < plan.steps.length && !signal.aborted) {
        const steps = nextSteps(plan, done);
        let isDecided = false;
        try {
            await write(plan, steps, producer);
            isDecided = true;
            producer = { transactionalId, ...await send('endTxn', { ...producer, committed: true }) };
        } catch (e) {
            if (!isDecided) await call('endTxn', { ...producer, committed: false }).catch(() => {}); // or it times out
            throw explained(/** @type {Error} */ (e), done, isDecided);
        }
        onProgress(done += steps.length);
    }
    return plan.steps.slice(0, done);
}

/**
 * @param {Plan} plan
 * @param {number} from
 * @returns {Step[]} at least one
 */
function nextSteps(plan, from) {
    const steps = plan.steps.slice(from, from + LETTERS_AT_ONCE);
    let bytes = 0;
    const tooMany = steps.findIndex(({ copy }) => (bytes += copy?.bytes ?? 0) > plan.batchBytes);
    return tooMany < 0 ? steps : steps.slice(0, Math.max(1, tooMany));
}

/**
 * Also moves the positions of the plan. It sends them first, so that no copy is written if the broker refuses them.
 *
 * @param {Plan} plan
 * @param {Step[]} steps
 * @param {Producer} producer
 */
async function write({ groupId, topic, parts }, steps, producer) {
    const offsets = parts.flatMap((part) => {
        const own = steps.filter(({ letter }) => letter.partition === part.partition).map(({ letter }) => letter.offset);
        if (own.length === 0) return [];
        part.position = withSettled(part.position, own, part.waiting, part.next);
        return { topic, topicId: part.topicId, partition: part.partition, offset: part.position.offset, metadata: metadataOf(part.position) };
    });
    await send('txnOffsetCommit', { ...producer, groupId: redriveId(groupId), partitions: offsets });
    const batches = new Map();
    for (const { topic: target, topicId, partition, record } of steps.flatMap(({ copy }) => copy ?? [])) {
        const key = `${target}/${partition}`;
        if (!batches.has(key)) batches.set(key, { topic: target, topicId, partition, baseSequence: 0, records: [] });
        batches.get(key).records.push(record);
    }
    if (batches.size > 0) await send('produce', { ...producer, acks: 'all', timeoutMs: RETRY_FOR_MS, partitions: [...batches.values()] });
}

/**
 * @param {Error} error
 * @param {number} done how many letters the earlier transactions have settled
 * @param {boolean} isDecided whether the last transaction may have been committed
 */
function explained(error, done, isDecided) {
    const outcome = isDecided ? 'The table shows which dead letters are settled. Repeating this settles only the others.'
        : done === 0 ? 'Nothing was changed.'
        : `It stopped after ${counted(done, 'dead letter')}; the others still wait.`;
    const message = [`${error.message}.`, error instanceof BrokerError && ADVICE[error.error], outcome].filter(Boolean).join('\n');
    if (error instanceof AwayError) return new Error(message); // the box for an AwayError would say that nothing was done
    error.message = message;
    return error;
}

/**
 * Makes a call that can be repeated. An error of one of its partitions fails it.
 *
 * @param {string} method
 * @param {object} params
 */
function send(method, params) {
    return retrying(async () => {
        const result = await call(method, params);
        throwFirstError(result.partitions ?? []);
        return result;
    });
}
