// @ts-check
import { panel } from '../../components/panel.js';
import { table } from '../../components/table.js';
import { SCHEMA_TYPES } from '../../decode.js';
import { fill, h } from '../../dom.js';
import { offer } from '../../permissions.js';
import { poll } from '../../poll.js';
import { link } from '../../router.js';
import { addDialog } from '../schema/add.js';
import { candidatesOf, listCandidates, usesOf } from '../schema/topics.js';

/** @typedef {import('../schema/version.js').Version & import('../schema/topics.js').Use} Row */

/**
 * The subjects of a topic, with an offer to add those that it lacks.
 *
 * @param {import('./topic.js').Tab} tab
 */
export function schemasTab({ root, topic, signal }) {
    /** @type {import('../../components/table.js').Column<Row>[]} */
    const columns = [
        { title: 'Subject', wide: true, create: (r) => h('a', { href: link(['schemas', r.subject]) }, r.subject) },
        { title: 'For', text: (r) => r.part },
        { title: 'Format', text: (r) => SCHEMA_TYPES[r.schemaType] },
        { title: 'Latest version', numeric: true, text: (r) => String(r.version) },
        { title: 'Id', numeric: true, text: (r) => String(r.id) },
    ];
    const subjects = table({ caption: `Schemas of ${topic}`, columns, key: (r) => r.subject, cards: true, empty: 'This topic has no schema.' });
    const missing = ['value', 'key'].map((part) => {
        const subject = `${topic}-${part}`;
        const onclick = () => addDialog({ subject }, signal);
        return { subject, button: h('button', { type: 'button', id: `add-${part}-schema`, hidden: true, onclick }, `Add a ${part} schema`) };
    });
    const box = panel('Schemas', { id: 'subjects', actions: missing.map(({ button }) => offer(button, 'WRITE', 'topic', topic)), calls: () => listCandidates(topic) }, subjects.root);
    fill(root, box.root);
    poll(read, { everyMs: 5000, signal, onError: box.fail });

    async function read() {
        /** @type {Row[]} */
        const rows = [];
        for (const latest of await candidatesOf(topic, signal)) {
            const use = (await usesOf(latest, signal)).find((each) => each.topic === topic);
            if (use) rows.push({ ...latest, ...use });
        }
        for (const { subject, button } of missing) button.hidden = rows.some((row) => row.subject === subject);
        subjects.update(rows);
        box.works();
    }
}
