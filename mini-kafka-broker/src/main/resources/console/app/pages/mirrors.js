// @ts-check
import { call } from '../api.js';
import { errorBox } from '../components/errors.js';
import { formDialog } from '../components/form-dialog.js';
import { copyPanels } from '../components/mirror-copy.js';
import {
    DESCRIBE, describe, errorsOf, mirrorBadge, mirrorLink, remark, showBadge, topicBadge, warningRemarks,
} from '../components/mirrors.js';
import { notify } from '../components/notices.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { fill, h, setText } from '../dom.js';
import { clock, count, duration } from '../format.js';
import { offer } from '../permissions.js';
import { poll } from '../poll.js';
import { link } from '../router.js';

/**
 * The mirrors, `#/mirrors`, and one of them with its topics, `#/mirrors/NAME`.
 *
 * @typedef {{name: string, state: string, partitions: number, lagRecords?: number, lagMs?: number, lastError?: string}} Topic
 * @typedef {{name: string, source: string, state: string, waitingFor?: string, lastError?: string, warnings?: string[],
 *   obstacles?: string[], missing?: string[], lastContactMs?: number, offsetsCopiedMs?: number, topics?: Topic[],
 *   topicCount?: number}} Mirror
 */

/** @type {import('../router.js').Page} */
export function mirrorsPages(visit) {
    if (visit.path.length > 0) mirrorPage(visit);
    else mirrorsPage(visit);
}

/** @param {import('../router.js').Visit} visit */
function mirrorsPage({ root, signal, title }) {
    title('Mirrors');
    const mirrors = table({
        caption: 'Mirrors',
        columns: /** @type {import('../components/table.js').Column<Mirror>[]} */ ([
            { title: 'Mirror', create: mirrorLink, sort: (m) => m.name },
            stateColumn(mirrorBadge),
            { title: 'Source', text: (m) => m.source },
            { title: 'Topics', numeric: true, text: (m) => count(m.topicCount ?? m.topics?.length ?? 0) },
            ...lagColumns((/** @type {Mirror} */ m) => m.topics ?? []),
            { title: 'Problem', wide: true, text: (m) => errorsOf(m)[0] ?? m.warnings?.[0] ?? '–' },
        ]),
        key: (m) => m.name,
        filter: 'Find a mirror',
        empty: 'No mirror here. mini-kafka mirror create copies the topics of another cluster, with the same offsets.',
        cards: true,
    });
    const all = panel('All mirrors', { calls: () => DESCRIBE }, mirrors.root);
    fill(root, heading('Mirrors'), all.root);
    poll(async () => {
        mirrors.update(await describe(signal));
        all.works();
    }, { everyMs: 1000, signal, onError: all.fail });
}

/** @param {import('../router.js').Visit} visit */
function mirrorPage({ root, path: [name], signal, title }) {
    title(name);
    const topics = table({
        caption: 'Mirrored topics',
        columns: /** @type {import('../components/table.js').Column<Topic>[]} */ ([
            { title: 'Topic', create: (t) => h('a', { href: link(['topics', t.name]) }, t.name), sort: (t) => t.name },
            stateColumn(topicBadge),
            { title: 'Partitions', numeric: true, text: (t) => count(t.partitions) },
            ...lagColumns((/** @type {Topic} */ t) => [t]),
            { title: 'Last error', wide: true, text: (t) => t.lastError || '–' },
        ]),
        key: (t) => t.name,
        empty: 'It copies no topic.',
        cards: true,
    });
    const state = h('span', { id: 'state', class: 'badge' });
    const facts = h('p', { id: 'facts', class: 'note' });
    const problems = h('div', { id: 'problems' });
    const all = panel('Topics', { calls: () => DESCRIBE }, facts, problems, topics.root);
    const copied = copyPanels();
    let wouldMiss = /** @type {string[]} */ ([]);
    const outcome = h('div', { id: 'outcome' }); // of the last order
    const order = (/** @type {string} */ action) => () => call('alterMirror', { name, action })
        .then(() => fill(outcome), (e) => fill(outcome, errorBox(e))).then(() => again());
    const pause = h('button', { type: 'button', id: 'pause', hidden: true, onclick: order('PAUSE') }, 'Pause');
    const resume = h('button', { type: 'button', id: 'resume', hidden: true, onclick: order('RESUME') }, 'Resume');
    const promote = h('button', {
        type: 'button', id: 'promote', class: 'primary', hidden: true, onclick: () => promoteDialog(name, () => wouldMiss, (warnings) => {
            fill(outcome, warnings.map((text) => remark('warn', 'warning', text)));
            again();
        }),
    }, 'Promote');
    fill(root, h('p', { class: 'crumbs' }, h('a', { href: '#/mirrors' }, 'Mirrors')),
        heading([name, ' ', state], [pause, resume, promote].map((button) => offer(button, 'ALTER', 'cluster'))), outcome, all.root, copied.roots);

    let shown = '';
    const again = poll(async () => {
        const mirror = (await describe(signal)).find((m) => m.name === name);
        const is = mirror?.state ?? '';
        showBadge(state, mirror ? mirrorBadge(mirror) : ['', 'plain']);
        pause.hidden = is !== 'RUNNING' && is !== 'PROMOTING';
        resume.hidden = is !== 'PAUSED' && is !== 'PROMOTING';
        promote.hidden = is !== 'RUNNING' && is !== 'PAUSED' && is !== 'PROMOTING';
        setText(resume, is === 'PROMOTING' ? 'Call off the promotion' : 'Resume');
        topics.update(mirror?.topics ?? []);
        topics.root.hidden = is === 'PROMOTED';
        copied.update(mirror);
        if (!mirror) throw new Error(`There is no mirror ${name}.`);
        all.works();
        setText(facts, factsOf(mirror));
        const { lastError, waitingFor, warnings = [], obstacles = [], missing = [] } = mirror;
        const left = promote.hidden ? missing : [];
        wouldMiss = missing;
        if (left.length > 0) fill(outcome); // this list replaces the one in the response
        const now = JSON.stringify([lastError, waitingFor, warnings, obstacles, left]);
        if (now === shown) return; // or a selection in them would be lost
        shown = now;
        fill(problems, Boolean(lastError) && h('p', { class: 'error' }, lastError),
            Boolean(waitingFor) && remark('set', 'waits for', waitingFor ?? ''),
            warningRemarks(mirror),
            left.map((text) => remark('warn', 'left behind', text)));
    }, { everyMs: 1000, signal, onError: all.fail });
}

/**
 * @param {string} name
 * @param {() => string[]} wouldMiss what stays behind with force
 * @param {(warnings: string[]) => void} done
 */
function promoteDialog(name, wouldMiss, done) {
    const missing = wouldMiss();
    const left = h('ul', { id: 'missing', hidden: true }, missing.map((text) => h('li', {}, text)));
    const force = h('input', { type: 'checkbox', name: 'force', onchange: () => { left.hidden = !force.checked; } });
    formDialog({
        title: `Promote ${name}`,
        fields: [
            h('p', {}, 'Stop the producers and consumers at the source first. When nothing would stay behind, the copying ends for good, '
                + 'and the topics can be written here.'),
            h('label', { class: 'check' }, force, 'Force the promotion (--force): do not wait for the source. What is not copied yet will be missing'),
            left,
        ],
        submit: 'Promote',
        danger: true,
        calls: () => ({ method: 'alterMirror', params: { name, action: 'PROMOTE', force: force.checked } }),
        dangers: async ({ params }) => params.force ? wouldMiss().filter((text) => !missing.includes(text)) : [],
        run: async ({ method, params }) => {
            const { warnings = [] } = await call(method, params);
            notify(`The promotion of ${name} has begun.`);
            done(warnings);
        },
    });
}

/**
 * @template Row
 * @param {(row: Row) => import('../components/mirrors.js').Badge} badgeOf
 * @returns {import('../components/table.js').Column<Row>}
 */
function stateColumn(badgeOf) {
    return {
        title: 'State', sort: (row) => badgeOf(row)[0], create: () => h('span', { class: 'badge' }),
        update: (cell, row) => showBadge(/** @type {HTMLElement} */ (cell.firstElementChild), badgeOf(row)),
    };
}

/**
 * The lag of some topics together. It is not known while that of one of them is not.
 *
 * @template Row
 * @param {(row: Row) => Topic[]} topicsOf
 * @returns {import('../components/table.js').Column<Row>[]}
 */
function lagColumns(topicsOf) {
    const column = (/** @type {string} */ title, /** @type {'lagRecords' | 'lagMs'} */ field,
        /** @type {(a: number, b: number) => number} */ join, /** @type {(lag: number) => string} */ format) => {
        const lagOf = (/** @type {Row} */ row) => {
            const lags = topicsOf(row).map((t) => t[field] ?? -1);
            return lags.length === 0 || lags.includes(-1) ? -1 : lags.reduce((a, b) => join(a, b));
        };
        return { title, numeric: true, sort: lagOf, text: (/** @type {Row} */ row) => lagOf(row) < 0 ? '–' : format(lagOf(row)) };
    };
    return [column('Lag', 'lagRecords', (a, b) => a + b, count), column('Behind by', 'lagMs', Math.max, duration)];
}

/** @param {Mirror} mirror */
function factsOf({ state, source, lastContactMs = -1, offsetsCopiedMs = -1 }) {
    if (state === 'PROMOTED') return `It has copied from ${source}. Its topics are ordinary ones now.`;
    const at = (/** @type {number} */ ms) => ms < 0 ? 'not yet' : clock(ms);
    return `Source: ${source} · last contact: ${at(lastContactMs)} · offsets of groups copied: ${at(offsetsCopiedMs)}`;
}
