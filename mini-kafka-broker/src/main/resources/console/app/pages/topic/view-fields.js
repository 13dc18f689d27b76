// @ts-check
import { errorBox } from '../../components/errors.js';
import { field, select } from '../../components/fields.js';
import { fill, h } from '../../dom.js';
import { FORMS } from '../../forms.js';
import { parseColumns, suggestedPaths } from './view.js';

const READ_FORMS = ['schema', 'json', 'text', 'number', 'float', 'uuid', 'hex'];

/**
 * The fields with which a reader chooses forms and columns. They change the table at once, and read nothing anew.
 *
 * @param {URLSearchParams} query
 * @param {ReturnType<typeof import('./record-table.js').recordTable>} table
 * @param {() => void} changed
 */
export function viewFields(query, table, changed) {
    const [key, value] = ['keys', 'values'].map((name) => select(
        [['', 'automatic'], ...READ_FORMS.map((form) => /** @type {[string, string]} */ ([form, FORMS[form].title]))],
        { name, value: READ_FORMS.find((form) => form === query.get(name)) ?? '' }));
    const suggestions = h('datalist', { id: 'paths' });
    const columns = h('input', {
        type: 'text', name: 'columns', class: 'mono', list: 'paths', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
        placeholder: 'value.customer.name, headers.trace', value: query.get('columns') ?? '', onfocus: suggest, oninput: suggest,
    });
    const failure = h('div', {});
    /** @type {import('./view.js').View} */
    let view = { key: '', value: '', columns: [] };
    apply();

    function apply() {
        view = { ...view, key: key.value, value: value.value };
        try {
            view.columns = parseColumns(columns.value);
            fill(failure);
        } catch (e) {
            fill(failure, errorBox(/** @type {Error} */ (e)));
        }
        table.use(view);
    }

    /** Offers the fields of the first records for the place after the last comma. */
    function suggest() {
        const before = /^.*,\s*/.exec(columns.value)?.[0] ?? '';
        fill(suggestions, suggestedPaths(table.all()).map((path) => h('option', { value: before + path })));
    }

    function onchange() {
        apply();
        changed();
    }

    return {
        root: h('div', {},
            h('div', { class: 'bar records-bar', onchange },
                field('Keys as', key), field('Values as', value), h('div', { class: 'grow' }, field('Columns', columns), suggestions)),
            failure),
        chosen: () => view,
        params: () => ({ keys: key.value, values: value.value, columns: columns.value }),
    };
}
