// @ts-check
import { call } from '../../api.js';
import { h } from '../../dom.js';
import { diffView } from './diff.js';
import { DESCRIBE_SUBJECTS, settingsOf } from './settings.js';
import { badge, nullIfNotFound, textWithReferences, versionsOf } from './version.js';

/**
 * What saving a schema would do.
 *
 * @typedef {import('./version.js').Version} Version
 * @typedef {import('./version.js').Schema & {subject: string}} Draft
 * @typedef {{draft: Draft, versions: Version[], next: number, latest?: Version, same: Version | null, reasons: string[],
 *     settings: import('./settings.js').Settings}} Check `same` is the version that has this schema already
 */

const JSON_SCHEMA_KEYWORD = /"(\$\w+|type|properties|required|items|enum|const|(all|any|one)Of|not|if|pattern|(min|max)imum)"\s*:/;

/**
 * Changes nothing. It fails if the schema is not valid.
 *
 * @param {Draft} draft
 * @param {AbortSignal} signal
 * @returns {Promise<Check>}
 */
export async function check(draft, signal) {
    const { subject } = draft;
    const versions = await versionsOf(subject, signal);
    const live = versions.findLast((each) => !each.deleted);
    const [{ reasons }, described, latest, same] = await Promise.all([
        call('checkSchema', draft, signal),
        call(DESCRIBE_SUBJECTS.method, { subject }, signal),
        live && call('getSchema', { subject, version: live.version }, signal),
        live ? call('findSchema', draft, signal).catch(nullIfNotFound) : null,
    ]);
    return { draft, versions, next: (versions.at(-1)?.version ?? 0) + 1, latest, same, reasons, settings: settingsOf(described, subject) };
}

/** @param {Check} checked */
export function canBeSaved({ same, reasons, settings }) {
    return !same && reasons.length === 0 && settings.mode === 'READWRITE';
}

/**
 * @param {Check} checked
 * @param {import('../../dom.js').Child} remedy stands below the verdict
 */
export function checkView(checked, remedy) {
    const { draft, latest, same, reasons } = checked;
    const isSample = draft.schemaType === 'JSON' && draft.schema.includes(':') && !JSON_SCHEMA_KEYWORD.test(draft.schema);
    return [
        h('div', { class: 'reads', role: 'status' }, verdict(checked),
            reasons.length > 0 && h('ul', {}, reasons.map((reason) => h('li', {}, reason)))),
        remedy,
        isSample && h('p', { class: 'hint' }, 'The text has no keyword such as type or properties, so it may be a sample record and no JSON Schema.'),
        draft.references?.map((r) => h('p', {}, `It uses version ${r.version} of ${r.subject}${r.name === r.subject ? '' : ` as ${r.name}`}.`)),
        latest && latest.version !== same?.version
            && [h('h3', {}, `Changes since version ${latest.version}`), diffView(textWithReferences(latest), textWithReferences(draft))],
    ];
}

/** @param {Check} checked */
function verdict({ draft: { subject }, next, latest, same, reasons, settings: { compatibility, mode } }) {
    if (same) {
        return [badge('nothing to save', 'warn'), ` Version ${same.version} of ${subject} has this schema. Blanks and comments do not make a new one.`];
    }
    if (reasons.length > 0) return [badge('not compatible', 'bad'), ` It breaks the compatibility ${compatibility} of ${subject}.`];
    if (mode !== 'READWRITE') return [badge(mode, 'bad'), ` A new version of ${subject} needs the mode READWRITE.`];
    const saved = `It will be version ${next} of ${subject}.`;
    if (!latest) return [badge('valid', 'good'), ` ${saved}`];
    return compatibility === 'NONE'
        ? [badge('valid', 'warn'), ` ${saved} The subject's compatibility is NONE, so it is not compared with other versions.`]
        : [badge('compatible', 'good'), ` ${saved} The subject's compatibility is ${compatibility}.`];
}
