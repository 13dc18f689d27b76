// @ts-check
import { call } from '../api.js';
import { h } from '../dom.js';
import { bytes, short } from '../format.js';
import { may, offerIf } from '../permissions.js';
import { poll } from '../poll.js';
import { chart } from './chart.js';
import { missingNotes } from './missing.js';
import { panel } from './panel.js';

/**
 * Throughput and lag over the last hour or day.
 *
 * @typedef {{timeMs: number, writtenPerMinute: number, bytesPerMinute: number, readPerMinute: number, lag?: number}} Point
 */

const SPANS = new Map([[1, '1 hour'], [6, '6 hours'], [24, '24 hours']]);

/**
 * @param {{topic?: string, groupId?: string}} of neither for the cluster
 * @param {AbortSignal} signal
 * @returns {HTMLElement}
 */
export function throughputPanel(of, signal) {
    let hours = 1;
    const read = of.groupId === undefined ? 'Fetched' : 'Processed';
    const records = chart({
        label: `Records written and ${read.toLowerCase()} per second`,
        series: [{ name: 'Written', colour: '--series-1' }, { name: read, colour: '--series-3' }],
        format: (value) => `${value < 10 ? Number(value.toFixed(2)) : short(value)}/s`,
        least: 1,
        signal,
    });
    const size = of.groupId === undefined && chart({
        label: 'Bytes written per second',
        series: [{ name: 'Bytes written', colour: '--series-1' }],
        format: (value) => `${bytes(Math.round(value))}/s`,
        least: 1024,
        binary: true,
        signal,
    });
    const lag = chart({ label: 'Lag in records', series: [{ name: 'Lag', colour: '--series-2' }], format: short, least: 10, signal });
    const buttons = [...SPANS].map(([span, text]) => h('button', {
        type: 'button', class: 'quiet', 'aria-pressed': String(span === hours),
        onclick: (/** @type {Event} */ event) => {
            hours = span;
            buttons.forEach((button) => button.setAttribute('aria-pressed', String(button === event.currentTarget)));
            refresh();
        },
    }, text));
    const missing = missingNotes();
    const all = panel('History', {
        id: 'throughput-history',
        calls: () => ({ method: 'describeThroughput', params: { ...of, hours } }),
        actions: h('div', { class: 'segments', role: 'group', 'aria-label': 'Time span' }, buttons),
    }, missing.root, h('div', { class: 'throughput' }, records.root, size && size.root, lag.root));
    const isAllowed = of.topic === undefined && of.groupId === undefined ? may('DESCRIBE', 'cluster') : Promise.resolve(true);
    const refresh = poll(async () => {
        if (!await isAllowed) return;
        /** @type {{stepMs: number, points: Point[], missing: string[]}} */
        const result = await call('describeThroughput', { ...of, hours }, signal);
        const byTime = new Map(result.points.map((point) => [point.timeMs, point]));
        const times = everyStep(result.points, result.stepMs, hours);
        const values = (/** @type {Exclude<keyof Point, 'timeMs'>} */ field, divisor = 60) => times.map((time) => {
            const value = byTime.get(time - time % result.stepMs)?.[field];
            return value === undefined || value < 0 ? null : value / divisor;
        });
        all.works();
        missing.update(result.missing);
        records.update(times, [values('writtenPerMinute'), values('readPerMinute')]);
        if (size) size.update(times, [values('bytesPerMinute')]);
        lag.update(times, [values('lag', 1)]);
    }, { everyMs: 10_000, signal, onError: all.fail });
    return offerIf(all.root, isAllowed);
}

/**
 * The beginning and the end of each step of the span. So even a single step is a line, and one without samples is a gap.
 *
 * @param {Point[]} points
 * @param {number} stepMs
 * @param {number} hours
 */
function everyStep(points, stepMs, hours) {
    const lastMs = points.at(-1)?.timeMs ?? Date.now();
    const length = hours * 3_600_000 / stepMs;
    return Array.from({ length }, (_, i) => lastMs - (length - 1 - i) * stepMs).flatMap((start) => [start, start + stepMs - 1]);
}
