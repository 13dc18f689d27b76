// @ts-check
import { AwayError } from './api.js';
import { connection } from './connection.js';

const LONGEST_PAUSE_MS = 5000;
const OVERDUE_MS = 7000;

/** @type {Set<{everyMs: number, answeredMs: number}>} */
const running = new Set();

/** The age of the oldest data whose refresh is overdue; 0 if there is none. */
export function staleAgeMs() {
    const now = Date.now();
    return Math.max(0, ...[...running].map(({ everyMs, answeredMs }) => now - answeredMs > everyMs + OVERDUE_MS ? now - answeredMs : 0));
}

/**
 * Runs a task again and again until the signal aborts: with a pause between, never two at once, not at all while the page is
 * hidden, and with the connection's back-off while the broker is away. A task that takes long has longer pauses too, so that
 * a console never keeps a broker busy: ten times as long, up to a limit, and never shorter than the task.
 *
 * @param {() => Promise<void>} task
 * @param {{everyMs: number, signal: AbortSignal, onError?: (e: Error) => void}} options
 * @returns {() => void} runs the task soon, without waiting for the pause to end
 */
export function poll(task, { everyMs, signal, onError = () => {} }) {
    let wake = () => {};
    const state = { everyMs, answeredMs: Date.now() };
    if (!signal.aborted) running.add(state);
    signal.addEventListener('abort', () => running.delete(state));
    const loop = async () => {
        while (!signal.aborted) {
            const began = performance.now();
            let isWoken = false;
            wake = () => { isWoken = true; }; // the running task may have missed the change
            try {
                await task();
            } catch (e) {
                if (signal.aborted) return;
                if (!(e instanceof AwayError)) onError(/** @type {Error} */ (e));
            }
            const took = performance.now() - began;
            if (!connection.awaySince) state.answeredMs = Date.now();
            const backOff = connection.awaySince ? connection.nextTry - Date.now() : 0;
            await pause(isWoken ? backOff : Math.max(everyMs, took, Math.min(10 * took, LONGEST_PAUSE_MS), backOff));
            await visible(signal);
        }
    };
    const pause = (/** @type {number} */ ms) => new Promise((resolve) => {
        const timer = setTimeout(done, ms);
        function done() {
            clearTimeout(timer);
            for (const name of ['try', 'back']) connection.removeEventListener(name, done);
            signal.removeEventListener('abort', done);
            resolve(undefined);
        }
        for (const name of ['try', 'back']) connection.addEventListener(name, done);
        signal.addEventListener('abort', done);
        wake = done;
    });
    loop();
    return () => wake();
}

/** @param {AbortSignal} signal */
function visible(signal) {
    return new Promise((resolve) => {
        if (!document.hidden || signal.aborted) return resolve(undefined);
        const shown = () => {
            document.removeEventListener('visibilitychange', shown);
            resolve(undefined);
        };
        document.addEventListener('visibilitychange', shown);
        signal.addEventListener('abort', shown, { once: true });
    });
}
