// @ts-check
import { totalLagText } from '../../components/groups.js';
import { fill, h, setText } from '../../dom.js';
import { count, counted } from '../../format.js';
import { link } from '../../router.js';

/**
 * Draws a topology. Each subtopology has a row, with the topics that it reads on its left and its changelogs on its right. The arrow to a
 * repartition topic runs between the rows and along the left margin, so it crosses no box, even in the cycle of a foreign-key join.
 *
 * @typedef {import('../../samples.js').Subtopology} Subtopology
 * @typedef {{root: HTMLElement, box: HTMLElement, note: HTMLElement, reads: Map<string, HTMLElement>, writes: HTMLElement[]}} Row
 * @typedef {{from: number, to: number, topic: string, lane: number}} Repartition an arrow between two rows
 */

const SVG = 'http://www.w3.org/2000/svg';
const MOST_ROWS = 50;
const LANE_PX = 8;
const BEND_PX = 12;

/** @param {string} groupId */
export function topologyDrawing(groupId) {
    const arrows = document.createElementNS(SVG, 'svg');
    arrows.setAttribute('aria-hidden', 'true');
    /** @type {HTMLElement} */
    const drawing = h('div', { class: 'topology' });
    const note = h('p', { class: 'note' });
    /** @type {Row[]} */
    let rows = [];
    /** @type {Repartition[]} */
    let repartitions = [];
    let shape = '';
    const draw = () => fill(arrows, arrowsOf(rows, repartitions));
    new ResizeObserver(draw).observe(drawing);

    /** @param {Subtopology[]} all */
    function update(all) {
        const parts = all.slice(0, MOST_ROWS);
        const newShape = JSON.stringify(parts.map((part) => [part.subtopologyId, topicsOf(part)]));
        if (newShape !== shape) { // else the focus stays
            shape = newShape;
            repartitions = repartitionsOf(parts);
            rows = parts.map((part) => rowOf(part, new Set(repartitions.map((each) => each.topic)), groupId));
            drawing.style.paddingLeft = `${Math.max(0, ...repartitions.map(({ lane }) => BEND_PX + LANE_PX * lane))}px`;
            fill(drawing, arrows, rows.map((row) => row.root));
        }
        parts.forEach(({ tasks }, i) => setText(rows[i].note,
            tasks.length === 0 ? 'no tasks' : `${counted(tasks.length, 'task')}, lag ${totalLagText(tasks)}`));
        setText(note, all.length === 0 ? 'No subtopologies.' : all.length > MOST_ROWS ? `… and ${count(all.length - MOST_ROWS)} more.`
            : 'Applications do not report their output topics.');
        draw();
    }
    return { /** @type {HTMLElement} */ root: h('div', {}, drawing, note), update };
}

/** @param {Subtopology} part */
export function topicsOf(part) {
    return [part.sourceTopics, part.repartitionSourceTopics, part.repartitionSinkTopics, part.changelogTopics];
}

/**
 * Each arrow takes the first lane of the margin that is free along its rows.
 *
 * @param {Subtopology[]} parts
 */
function repartitionsOf(parts) {
    /** @type {Repartition[]} */
    const found = [];
    // An arrow begins below its row.
    const spanOf = (/** @type {{from: number, to: number}} */ { from, to }) => [Math.min(from + 0.5, to), Math.max(from + 0.5, to)];
    parts.forEach((part, from) => {
        for (const topic of part.repartitionSinkTopics) {
            const to = parts.findIndex((reader) => reader.repartitionSourceTopics.includes(topic));
            if (to < 0) continue;
            const [top, bottom] = spanOf({ from, to });
            const taken = new Set(found.filter((other) => spanOf(other)[0] <= bottom && top <= spanOf(other)[1]).map((other) => other.lane));
            let lane = 0;
            while (taken.has(lane)) lane++;
            found.push({ from, to, topic, lane });
        }
    });
    return found;
}

/**
 * @param {Subtopology} part
 * @param {Set<string>} linked the repartition topics that are in the row of their reader
 * @param {string} groupId
 * @returns {Row}
 */
function rowOf(part, linked, groupId) {
    const reads = new Map([...part.sourceTopics, ...part.repartitionSourceTopics]
        .map((topic, i) => [topic, topicBox(topic, i < part.sourceTopics.length ? 'source' : 'repartition', groupId)]));
    const writes = [
        ...part.changelogTopics.map((topic) => topicBox(topic, 'changelog', groupId)),
        ...part.repartitionSinkTopics.filter((topic) => !linked.has(topic)).map((topic) => topicBox(topic, 'repartition', groupId)),
    ];
    const note = h('small', {});
    const box = h('div', { class: 'node', 'data-kind': 'subtopology' }, h('strong', {}, `Subtopology ${part.subtopologyId}`), note,
        part.repartitionSinkTopics.map((topic) => h('span', { class: 'offscreen' }, `writes to ${topic}`)));
    return { root: h('div', { class: 'stage' }, h('div', {}, [...reads.values()]), box, h('div', {}, writes)), box, note, reads, writes };
}

/**
 * @param {string} topic
 * @param {'source' | 'repartition' | 'changelog'} kind
 * @param {string} groupId
 * @returns {HTMLElement}
 */
function topicBox(topic, kind, groupId) {
    const isGenerated = kind !== 'source' && topic.startsWith(`${groupId}-`) && topic.endsWith(`-${kind}`);
    const name = (isGenerated && topic.slice(groupId.length + 1, -kind.length - 1)) || topic;
    return h('a', { class: 'node', 'data-kind': kind, href: link(['topics', topic]), title: topic }, name, h('small', {}, `${kind} topic`));
}

/**
 * @param {Row[]} rows
 * @param {Repartition[]} repartitions
 */
function arrowsOf(rows, repartitions) {
    const across = (/** @type {HTMLElement} */ from, /** @type {HTMLElement} */ to) => {
        const [a, b] = [placeOf(from), placeOf(to)];
        const half = (a.right + b.left) / 2;
        return arrow(`M${a.right} ${a.y}C${half} ${a.y} ${half} ${b.y} ${b.left - 6} ${b.y}H${b.left}`, 'flow');
    };
    return [
        rows.map(({ box, reads, writes }) => [[...reads.values()].map((topic) => across(topic, box)), writes.map((topic) => across(box, topic))]),
        repartitions.map(({ from, to, topic, lane }) => {
            const [a, b] = [placeOf(rows[from].box), placeOf(/** @type {HTMLElement} */ (rows[to].reads.get(topic)))];
            return arrow(`M${a.x} ${a.bottom}V${placeOf(rows[from].root).bottom + BEND_PX}H${b.left - BEND_PX - LANE_PX * lane}V${b.y}H${b.left}`,
                'repartition');
        }),
    ];
}

/** @param {HTMLElement} element in the drawing */
function placeOf({ offsetLeft: left, offsetTop: top, offsetWidth: width, offsetHeight: height }) {
    return { left, right: left + width, bottom: top + height, x: left + width / 2, y: top + height / 2 };
}

/**
 * @param {string} line a path whose end points to the right
 * @param {string} kind
 */
function arrow(line, kind) {
    const path = document.createElementNS(SVG, 'path');
    path.setAttribute('d', `${line}m-6 -4l6 4l-6 4`);
    path.setAttribute('class', kind);
    return path;
}
