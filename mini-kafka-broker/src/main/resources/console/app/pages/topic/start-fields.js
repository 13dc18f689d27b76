// @ts-check
import { field, integer, select } from '../../components/fields.js';
import { timeField } from '../../components/time-field.js';
import { h } from '../../dom.js';

/**
 * The fields that say where reading begins.
 *
 * @param {URLSearchParams} query
 */
export function startFields(query) {
    const from = select([['latest', 'newest'], ['earliest', 'oldest'], ['offset', 'offset …'], ['time', 'time …']],
        { name: 'from', value: query.get('from') ?? 'latest', onchange: showFields });
    const offset = h('input', { type: 'number', name: 'offset', min: 0, value: query.get('offset') ?? '0' });
    const offsetField = field('Offset', offset);
    const at = timeField(query.get('at') ?? '');
    showFields();

    function showFields() {
        offsetField.hidden = from.value !== 'offset';
        at.root.hidden = from.value !== 'time';
    }

    return {
        fields: [field('From', from), offsetField, at.root],
        isNewest: () => from.value === 'latest',
        params: () => ({
            from: from.value === 'latest' ? '' : from.value,
            offset: from.value === 'offset' ? offset.value : '',
            at: from.value === 'time' ? at.shared() : '',
        }),
        /** @returns {Promise<import('./browse.js').From>} */
        async read() {
            switch (from.value) {
                case 'offset': return { kind: 'offset', offset: integer(offset, 'Offset') };
                case 'time': return { kind: 'time', timeMs: await at.readMs() };
                default: return { kind: from.value };
            }
        },
    };
}
