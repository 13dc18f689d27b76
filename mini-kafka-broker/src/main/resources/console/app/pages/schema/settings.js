// @ts-check
import { call } from '../../api.js';
import { field, select } from '../../components/fields.js';
import { formDialog } from '../../components/form-dialog.js';
import { h } from '../../dom.js';
import { may } from '../../permissions.js';
import { topicOf } from './version.js';

/** @typedef {{compatibility: string, policy: string, mode: string, isOwn: boolean}} Settings `isOwn`: the level is not the global one */

export const DESCRIBE_SUBJECTS = { method: 'describeSubjects', params: {} };

/** @type {[string, string][]} */
const LEVELS = [
    ['BACKWARD', 'reads what the latest wrote'],
    ['BACKWARD_TRANSITIVE', 'reads what all versions wrote'],
    ['FORWARD', 'is read by the latest'],
    ['FORWARD_TRANSITIVE', 'is read by all versions'],
    ['FULL', 'both, with the latest'],
    ['FULL_TRANSITIVE', 'both, with all versions'],
    ['NONE', 'is not checked'],
];
/** @type {[string, string][]} */
const POLICIES = [['STRICT', 'a reader accepts every old record'], ['LENIENT', 'an open object may gain and lose properties']];
/** @type {[string, string][]} */
const MODES = [['READWRITE', 'versions can be added and deleted'], ['READONLY', 'nothing can change']];

/**
 * @param {any} described the result of `describeSubjects`
 * @param {string} subject empty for the global settings
 * @returns {Settings}
 */
export function settingsOf(described, subject) {
    const own = described.subjects.find((/** @type {{subject: string}} */ each) => each.subject === subject);
    return {
        compatibility: own?.compatibility ?? described.compatibility,
        policy: own?.compatibilityPolicy ?? described.compatibilityPolicy ?? 'STRICT',
        mode: own?.mode ?? described.mode,
        isOwn: !!own?.compatibility,
    };
}

/**
 * A button that says the level of compatibility, and changes the settings.
 *
 * @param {string} subject empty for the global settings
 * @param {Settings} settings
 * @param {() => void} changed
 * @param {AbortSignal} signal
 */
export function levelButton(subject, settings, changed, signal) {
    const button = settingsButton(`Compatibility: ${settings.compatibility}${settings.isOwn ? '' : ' (global)'}`, subject, settings, changed, signal);
    button.id = 'level';
    return button;
}

/**
 * @param {string} text
 * @param {string} subject empty for the global settings
 * @param {Settings} settings
 * @param {() => void} changed
 * @param {AbortSignal} signal
 * @returns {HTMLButtonElement}
 */
export function settingsButton(text, subject, settings, changed, signal) {
    const button = h('button', { type: 'button', onclick: () => settingsDialog(subject, settings, changed, signal) }, text);
    may('ALTER_CONFIGS', subject ? 'topic' : 'cluster', topicOf(subject)).then((isAllowed) => (button.disabled = !isAllowed));
    return button;
}

/**
 * It sends only what the user has changed, so that a subject keeps following the other global settings.
 *
 * @param {string} subject
 * @param {Settings} before
 * @param {() => void} changed
 * @param {AbortSignal} signal
 */
function settingsDialog(subject, before, changed, signal) {
    /** @type {(name: string, choices: [string, string][], value: string) => HTMLSelectElement} */
    const choice = (name, choices, value) => select([
        ...choices.map(([each, meaning]) => /** @type {[string, string]} */ ([each, `${each}: ${meaning}`])),
        ...choices.some(([each]) => each === value) ? [] : [/** @type {[string, string]} */ ([value, value])],
    ], { name, value });
    const level = choice('level', LEVELS, before.compatibility);
    if (subject) level.prepend(h('option', { value: '', selected: !before.isOwn }, 'as the global level says'));
    const firstLevel = level.value;
    const policy = choice('policy', POLICIES, before.policy);
    const mode = choice('mode', MODES, before.mode);
    const changes = () => ({
        ...level.value !== firstLevel && (level.value ? { compatibility: level.value } : { resetCompatibility: true }),
        ...policy.value !== before.policy && { compatibilityPolicy: policy.value },
        ...mode.value !== before.mode && { mode: mode.value },
    });
    formDialog({
        title: subject ? `Settings of ${subject}` : 'Global settings',
        fields: [
            field('A new version', level, 'The versions that are there stay as they are.'),
            field('Policy for JSON Schema', policy, 'With LENIENT, a reader may refuse an old record.'),
            field('Mode', mode),
        ],
        submit: 'Change',
        calls: () => ({ method: 'alterSubjects', params: { subject: subject || undefined, ...changes() } }),
        dangers: async () => {
            const now = settingsOf(await call(DESCRIBE_SUBJECTS.method, { subject: subject || undefined }, signal), subject);
            return /** @type {const} */ ([['compatibility', 'level'], ['policy', 'policy'], ['mode', 'mode']])
                .filter(([name]) => now[name] !== before[name]).map(([name, word]) => `the ${word} has just been set to ${now[name]}`);
        },
        run: ({ method, params }) => call(method, params, signal).then(changed),
    });
}
