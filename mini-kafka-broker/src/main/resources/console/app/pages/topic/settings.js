// @ts-check
import { editableSettings } from '../../components/settings.js';
import { fill } from '../../dom.js';

/** @typedef {import('../../components/settings.js').Entry} Entry */

const MOST_USED = [
    'retention.ms', 'retention.bytes', 'cleanup.policy', 'max.message.bytes', 'min.insync.replicas', 'remote.storage.enable', 'compression.type',
];

/** @param {import('./topic.js').Tab} tab */
export function settingsTab({ root, topic, signal }) {
    fill(root, editableSettings('topics', topic, signal, (entries) => entries.sort((a, b) => rank(a) - rank(b))));
}

/**
 * The most used settings come first, and then the others that were set for this topic.
 *
 * @param {Entry} entry
 */
function rank({ name, source }) {
    return MOST_USED.includes(name) ? MOST_USED.indexOf(name) : MOST_USED.length + (source === 'topic' ? 0 : 1);
}
