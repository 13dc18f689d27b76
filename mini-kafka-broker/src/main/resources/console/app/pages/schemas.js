// @ts-check
import { call, urlOf } from '../api.js';
import { heading, panel } from '../components/panel.js';
import { table } from '../components/table.js';
import { SCHEMA_TYPES } from '../decode.js';
import { fill, h } from '../dom.js';
import { offer } from '../permissions.js';
import { poll } from '../poll.js';
import { link } from '../router.js';
import { addDialog } from './schema/add.js';
import { DESCRIBE_SUBJECTS, levelButton, settingsOf } from './schema/settings.js';
import { subjectPage } from './schema/subject.js';
import { badge, versionLink } from './schema/version.js';

/** @typedef {import('./schema/version.js').Version & import('./schema/settings.js').Settings} Row */

const LIST = { method: 'listSchemas', params: { latestOnly: true, deleted: true } };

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
        {
            title: 'Subject', wide: true, sort: (r) => r.subject,
            create: (r) => h('span', {}, h('a', { href: link(['schemas', r.subject]) }, r.subject), r.deleted && [' ', badge('deleted', 'warn')]),
        },
        { title: 'Format', sort: (r) => r.schemaType, text: (r) => SCHEMA_TYPES[r.schemaType] },
        { title: 'Latest version', numeric: true, sort: (r) => r.version, text: (r) => String(r.version) },
        { title: 'Id', numeric: true, sort: (r) => r.id, text: (r) => String(r.id) },
        { title: 'Compatibility', sort: (r) => r.compatibility, text: (r) => r.compatibility },
        { title: 'Mode', sort: (r) => r.mode, text: (r) => r.mode },
    ];
    const subjects = table({
        caption: 'Subjects', columns, key: (r) => r.deleted ? `${r.subject}\ndeleted` : r.subject, cards: true, filter: false,
        empty: `No subject here. Add a schema, or let serializers add theirs with schema.registry.url=${urlOf('').replace(/\/$/, '')}.`,
    });
    const filter = h('input', { type: 'search', name: 'filter', placeholder: 'Filter by name', 'aria-label': 'Filter by name', oninput: show });
    const withDeleted = h('input', { type: 'checkbox', name: 'deleted', onchange: show });
    const level = h('span', {});
    const all = panel('Subjects', { id: 'subjects', calls: () => [LIST, DESCRIBE_SUBJECTS] },
        h('div', { class: 'bar' }, filter, h('label', { class: 'check' }, withDeleted, 'Show deleted subjects')), subjects.root);
    const add = h('button', { type: 'button', class: 'primary', id: 'add-schema', onclick: () => addDialog({}, signal) }, 'Add a schema');
    fill(root, heading('Schemas', level, offer(add, 'WRITE', 'topic')), all.root);
    const again = poll(read, { everyMs: 5000, signal, onError: all.fail });

    async function read() {
        if (query.has('id')) {
            const found = await call('getSchema', { id: Number(query.get('id')) }, signal);
            return location.replace(versionLink(found));
        }
        const [{ versions }, settings] = await Promise.all([LIST, DESCRIBE_SUBJECTS].map(({ method, params }) => call(method, params, signal)));
        rows = versions.map((/** @type {Row} */ latest) => ({ ...latest, ...settingsOf(settings, latest.subject) }));
        const global = settingsOf(settings, '');
        if (level.dataset.settings !== JSON.stringify(global)) fill(level, levelButton('', global, again, signal));
        level.dataset.settings = JSON.stringify(global);
        all.works();
        show();
    }

    function show() {
        subjects.update(rows.filter((row) => (withDeleted.checked || !row.deleted) && row.subject.toLowerCase().includes(filter.value.toLowerCase())));
    }
}
