// @ts-check
import { connection, missed, reached } from './connection.js';
import { toLogin } from './session.js';

/**
 * Streams of records: server-sent events of `GET /topics/{t}/stream`. Read with fetch and not with EventSource, which cannot
 * tell what the broker said when it refused. A stream that breaks goes on after the last event that it has got.
 *
 * @typedef {{partition: number, offset: number, timestamp: number,
 *   key: import('./byte-strings.js').ByteString, value: import('./byte-strings.js').ByteString,
 *   headers: {key: string, value: import('./byte-strings.js').ByteString}[],
 *   decodedKey?: import('./forms.js').Decoded, decodedValue?: import('./forms.js').Decoded, reason?: string,
 *   transaction?: string, producerId?: number, truncated?: boolean, size?: number}} StreamRecord `transaction` is `open` or
 *   `aborted`; an open one has a `producerId`. `reason` says why a key or value that names a schema is not decoded
 * @typedef {{partition: number, producerId: number, committed: boolean, offset: number}} TransactionEnd
 * @typedef {{scanned: number, matched: number, skipped?: number, incomparable?: number, reason?: string, isPartial?: boolean,
 *   partitions: {partition: number, offset: number, end: number}[]}} Progress the counts include those of earlier connections. After a
 *   change of connection they are lower bounds, which `isPartial` says
 * @typedef {{id: string, progress?: Progress}} Position the id of the last event, and the counts so far
 * @typedef {Position & {before?: Progress, isResumed?: boolean, over: boolean}} State `before` has the counts of earlier connections
 * @typedef {{
 *   began?: () => void,
 *   record: (record: StreamRecord) => void,
 *   progress?: (progress: Progress) => void,
 *   transaction?: (end: TransactionEnd) => void,
 *   gap?: (gap: {partition: number, from: number, to: number}) => void,
 *   end?: (progress: Progress) => void,
 *   failed: (error: Error) => void,
 *   broken?: (waitMs: number) => void,
 * }} Listener
 */

const LONGEST_WAIT_MS = 15_000;
const PROXY_FAILURES = [502, 504];
const ADVICE_FOR_PROGRAMS = /; connect without Last-Event-ID.*/;

/**
 * @param {string} topic
 * @param {Record<string, string>} params without those that are empty
 */
export function streamPath(topic, params) {
    const query = new URLSearchParams(Object.entries(params).filter(([, value]) => value !== ''));
    return `topics/${encodeURIComponent(topic)}/stream?${query}`;
}

/**
 * Reads until the stream ends or fails, or the signal aborts.
 *
 * @param {string} path
 * @param {Listener} listener
 * @param {AbortSignal} signal
 * @param {Position} [from] the stream begins after it
 * @returns {Promise<Position>} where it has stopped
 */
export async function readStream(path, listener, signal, from = { id: '' }) {
    /** @type {State} */
    const state = { ...from, over: false };
    let misses = 0;
    while (!signal.aborted && !state.over) {
        try {
            const answer = await fetch(path, {
                headers: { Accept: 'text/event-stream', ...(state.id && { 'Last-Event-ID': state.id }) },
                signal,
            });
            if (answer.status === 401) {
                await toLogin();
                continue;
            }
            if (PROXY_FAILURES.includes(answer.status)) throw new Error('the proxy does not reach the broker');
            reached();
            misses = 0;
            if (answer.status === 204) {
                break; // nothing was left after the last id
            }
            if (!answer.ok) {
                listener.failed(await refusal(answer));
                break;
            }
            state.before = state.progress;
            state.isResumed = state.id !== '';
            listener.began?.();
            await readEvents(answer, state, listener, signal);
        } catch {
            if (signal.aborted) break;
            missed();
        }
        if (!state.over && !signal.aborted) {
            const waitMs = Math.min(LONGEST_WAIT_MS, 1000 * 2 ** misses++);
            listener.broken?.(waitMs);
            await sleep(waitMs, signal);
        }
    }
    return { id: state.id, progress: state.progress };
}

/**
 * Fails unless the stream has ended, also if the listener throws.
 *
 * @param {string} topic
 * @param {Record<string, string>} params
 * @param {Omit<Listener, 'failed'>} listener
 * @param {AbortSignal} signal
 */
export async function readToEnd(topic, params, listener, signal) {
    const failure = new AbortController();
    const over = AbortSignal.any([signal, failure.signal]);
    await readStream(streamPath(topic, params), {
        ...listener,
        record: (record) => {
            try {
                listener.record(record);
            } catch (e) {
                failure.abort(e);
            }
        },
        failed: (error) => failure.abort(error),
    }, over);
    over.throwIfAborted();
}

/** @param {Response} answer */
async function refusal(answer) {
    try {
        const { message, column } = (await answer.json()).error;
        return Object.assign(new Error(message), { column });
    } catch {
        return new Error(`HTTP ${answer.status}`);
    }
}

/**
 * @param {Response} answer
 * @param {State} state
 * @param {Listener} listener
 * @param {AbortSignal} signal
 */
async function readEvents(answer, state, listener, signal) {
    const reader = /** @type {ReadableStream<BufferSource>} */ (answer.body)
        .pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (;;) {
        const { value, done } = await reader.read();
        if (done || signal.aborted) return;
        // An event ends with an empty line. The broker writes \n only.
        const events = (rest + value).split('\n\n');
        rest = /** @type {string} */ (events.pop());
        for (const event of events) {
            tell(event, state, listener);
            if (state.over) {
                await reader.cancel();
                return;
            }
        }
    }
}

/**
 * @param {string} event
 * @param {State} state
 * @param {Listener} listener
 */
function tell(event, state, listener) {
    let name = 'message';
    let data = '';
    for (const line of event.split('\n')) {
        if (line.startsWith('id: ')) state.id = line.slice(4);
        else if (line.startsWith('event: ')) name = line.slice(7);
        else if (line.startsWith('data: ')) data = line.slice(6);
    }
    if (!data) return; // a comment, or a position
    const content = JSON.parse(data);
    switch (name) {
        case 'message':
            listener.record(content);
            break;
        case 'progress':
            state.progress = summed(state, content);
            listener.progress?.(state.progress);
            break;
        case 'transaction':
            listener.transaction?.(content);
            break;
        case 'gap':
            listener.gap?.(content);
            break;
        case 'end':
            state.over = true;
            listener.end?.(summed(state, content));
            break;
        case 'failed':
            state.over = true;
            listener.failed(new Error(content.message.replace(ADVICE_FOR_PROGRAMS, '. Show reads the records that it has now.')));
            break;
        default: // waiting, or an event of a later version
    }
}

/**
 * @param {State} state
 * @param {Progress} progress of the present connection
 * @returns {Progress}
 */
function summed({ before, isResumed }, progress) {
    const sum = (/** @type {'scanned' | 'matched' | 'skipped' | 'incomparable'} */ name) => (before?.[name] ?? 0) + (progress[name] ?? 0);
    return { ...progress, scanned: sum('scanned'), matched: sum('matched'), skipped: sum('skipped'), incomparable: sum('incomparable'), isPartial: isResumed };
}

/**
 * Less long where somebody else has found the broker back, or wants to try now.
 *
 * @param {number} ms
 * @param {AbortSignal} signal
 */
function sleep(ms, signal) {
    return new Promise((resolve) => {
        const done = () => {
            clearTimeout(timer);
            for (const name of ['try', 'back']) connection.removeEventListener(name, done);
            signal.removeEventListener('abort', done);
            resolve(undefined);
        };
        const timer = setTimeout(done, ms);
        for (const name of ['try', 'back']) connection.addEventListener(name, done);
        signal.addEventListener('abort', done);
    });
}
