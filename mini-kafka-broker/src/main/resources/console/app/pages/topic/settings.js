// @ts-check
import { editableSettings } from '../../components/settings.js';
import { fill } from '../../dom.js';

/** @param {import('./topic.js').Tab} tab */
export function settingsTab({ root, topic, signal }) {
    fill(root, editableSettings('topics', topic, signal));
}
