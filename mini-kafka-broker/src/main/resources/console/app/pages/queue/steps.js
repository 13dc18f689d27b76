// @ts-check
import { call } from '../../api.js';
import { retrying } from '../../retrying.js';

/**
 * Calls `settleDeadLetters` step by step. The broker ends the transaction of each step, so the page may be closed at any time.
 *
 * @typedef {import('../../backlog.js').Range} Range
 * @typedef {{deadLetterTopic: string, topicId: string, records: number, skipped: number, chosen: Range[], targets: string[],
 *   otherReaders: string[], uncheckedTopics: string[]}} Outcome the sum of some steps
 */

/**
 * @param {object} request
 * @param {AbortSignal} signal stops it after the current step
 * @param {(soFar: Outcome) => void} [onStep]
 * @returns {Promise<Outcome>}
 */
export async function allSteps(request, signal, onStep) {
    /** @type {Outcome | undefined} */
    let sum;
    let params = request;
    for (;;) {
        const asked = params;
        /** @type {Outcome & {cursor?: object}} */
        const step = await retrying(() => call('settleDeadLetters', asked), isPassing);
        sum = sum ? added(sum, step) : step;
        onStep?.(sum);
        if (!step.cursor || signal.aborted) return sum;
        params = { ...request, cursor: step.cursor };
    }
}

/** @param {import('../../api.js').BrokerError} error a missing or recreated topic will not return */
function isPassing({ retriable, error }) {
    return retriable && error !== 'UNKNOWN_TOPIC_OR_PARTITION' && error !== 'INCONSISTENT_TOPIC_ID';
}

/**
 * @param {Outcome} sum
 * @param {Outcome} step
 * @returns {Outcome}
 */
function added(sum, step) {
    const both = (/** @type {'targets' | 'otherReaders' | 'uncheckedTopics'} */ name) => [...new Set([...sum[name], ...step[name]])].sort();
    return {
        ...sum,
        records: sum.records + step.records,
        skipped: sum.skipped + step.skipped,
        chosen: [...sum.chosen, ...step.chosen],
        targets: both('targets'),
        otherReaders: both('otherReaders'),
        uncheckedTopics: both('uncheckedTopics'),
    };
}
