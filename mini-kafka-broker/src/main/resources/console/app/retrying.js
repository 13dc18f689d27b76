// @ts-check
import { BrokerError } from './api.js';

const RETRY_FOR_MS = 15_000;
const PAUSE_MS = 200;

/**
 * Repeats calls that fail for a moment, for example while a leader or a coordinator moves to another broker.
 *
 * @template T
 * @param {() => Promise<T>} attempt must be safe to repeat
 * @param {(error: BrokerError) => boolean} [isTemporary]
 * @returns {Promise<T>}
 */
export async function retrying(attempt, isTemporary = (error) => error.retriable) {
    const untilMs = Date.now() + RETRY_FOR_MS;
    for (;;) {
        try {
            return await attempt();
        } catch (e) {
            if (!(e instanceof BrokerError && isTemporary(e)) || Date.now() > untilMs) throw e;
        }
        await new Promise((resolve) => {
            setTimeout(resolve, PAUSE_MS);
        });
    }
}
