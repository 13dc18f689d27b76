// @ts-check
import { call } from '../api.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { SCHEMA_TYPES } from '../decode.js';
import { fill, h } from '../dom.js';
import { poll } from '../poll.js';
import { link } from '../router.js';
import { DESCRIBE_SUBJECTS, levelButton, settingsOf } from './schema/settings.js';
import { subjectPage, versionLink } from './schema/subject.js';

/** @typedef {import('./schema/subject.js').Version & import('./schema/settings.js').Settings} Row */

const LIST = { method: 'listSchemas', params: { latestOnly: true } };

/**
 * `#/schemas`, and `#/schemas/SUBJECT`. `#/schemas?id=7` leads to a version that has this schema.
 *
 * @type {import('../router.js').Page}
 */
export function schemasPages(visit) {
    if (visit.path.length > 0) subjectPage(visit);
    else subjectsPage(visit);
}

/** @param {import('../router.js').Visit} visit */
function subjectsPage({ root, query, signal, title }) {
    title('Schemas');
    /** @type {Row[]} */
    let rows = [];
    /** @type {import('../components/table.js').Column<Row>[]} */
    const columns = [
        { title: 'Subject', wide: true, sort: (r) => r.subject, create: (r) => h('a', { href: link(['schemas', r.subject]) }, r.subject) },
        { title: 'Format', sort: (r) => r.schemaType, text: (r) => SCHEMA_TYPES[r.schemaType] },
        { title: 'Latest version', numeric: true, sort: (r) => r.version, text: (r) => String(r.version) },
        { title: 'Id', numeric: true, sort: (r) => r.id, text: (r) => String(r.id) },
        { title: 'Compatibility', sort: (r) => r.compatibility, text: (r) => r.compatibility },
        { title: 'Mode', sort: (r) => r.mode, text: (r) => r.mode },
    ];
    const subjects = table({
        caption: 'Subjects', columns, key: (r) => r.subject, cards: true,
        empty: `No subject here. Serializers add them with schema.registry.url=${location.origin}, and so does mini-kafka schemas add.`,
    });
    const filter = h('input', { type: 'search', name: 'filter', placeholder: 'Filter by name', 'aria-label': 'Filter by name', oninput: show });
    const level = h('span', {});
    const all = panel('Subjects', { id: 'subjects', calls: () => [LIST, DESCRIBE_SUBJECTS] }, h('div', { class: 'bar' }, filter), subjects.root);
    fill(root, heading('Schemas', level), all.root);
    const again = poll(read, { everyMs: 5000, signal, onError: all.fail });

    async function read() {
        if (query.has('id')) {
            const found = await call('getSchema', { id: Number(query.get('id')) }, signal);
            return location.replace(versionLink(found));
        }
        const [{ versions }, settings] = await Promise.all([LIST, DESCRIBE_SUBJECTS].map(({ method, params }) => call(method, params, signal)));
        rows = versions.map((/** @type {Row} */ latest) => ({ ...latest, ...settingsOf(settings, latest.subject) }));
        if (level.dataset.level !== settings.compatibility) fill(level, levelButton('', settingsOf(settings, ''), again, signal));
        level.dataset.level = settings.compatibility;
        all.works();
        show();
    }

    function show() {
        subjects.update(rows.filter((row) => row.subject.toLowerCase().includes(filter.value.toLowerCase())));
    }
}
