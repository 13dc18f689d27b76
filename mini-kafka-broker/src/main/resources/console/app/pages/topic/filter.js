// @ts-check
import { patternOf } from '../../components/code.js';
import { errorBox } from '../../components/errors.js';
import { field } from '../../components/fields.js';
import { h } from '../../dom.js';
import { count } from '../../format.js';

/**
 * The fields of the broker's filter: a text, a condition, and whether case counts.
 *
 * @param {URLSearchParams} query
 */
export function filterFields(query) {
    const plain = { type: 'search', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };
    // An address with `filter` asks for a text in its exact case.
    const search = h('input', {
        ...plain, name: 'search', placeholder: 'text in key, value or headers', value: query.get('search') ?? query.get('filter') ?? '',
    });
    const where = h('input', {
        ...plain, name: 'where', class: 'mono', placeholder: 'value.name == "ann" && value.total > 100', value: query.get('where') ?? '',
    });
    const matchCase = h('input', { type: 'checkbox', name: 'matchCase', checked: query.get('matchCase') === 'true' || query.has('filter') });
    return {
        fields: [
            h('div', { class: 'grow' }, field('Search', search)),
            h('div', { class: 'grow wider' }, field('Where', where)),
            h('label', { class: 'check' }, matchCase, 'Match case'),
        ],
        isEmpty: () => search.value === '' && where.value.trim() === '',
        params: () => ({ search: search.value, where: where.value.trimEnd(), matchCase: matchCase.checked ? 'true' : '' }),
        /** The same for `fetch`. */
        fetchParams: () => ({ search: search.value || undefined, where: where.value.trim() || undefined, matchCase: matchCase.checked || undefined }),
        pattern: () => patternOf(search.value, matchCase.checked),
        /** @param {Error & {column?: string}} error of a stream; if it names a place in the condition, that is marked and gets the cursor */
        explain: (error) => {
            const box = errorBox(error);
            if (error.column) {
                const at = Number(error.column) - 1;
                const end = at + String.fromCodePoint(where.value.codePointAt(at) ?? 0).length;
                box.append(h('pre', {}, where.value.slice(0, at), h('mark', {}, where.value.slice(at, end) || ' '), where.value.slice(end)));
                where.focus();
                where.setSelectionRange(at, at);
            }
            return box;
        },
    };
}

/**
 * Says which records a search may have missed. The text is empty, or begins with a space.
 *
 * @param {import('../../stream.js').Progress} progress
 */
export function untestedText({ skipped, incomparable, isPartial }) {
    const bound = isPartial ? 'At least ' : '';
    return (skipped ? ` ${bound}${count(skipped)} could not be tested: too large, too deep, or without a JSON form.` : '')
        + (incomparable ? ` ${bound}${count(incomparable)} had a value that could not be compared, such as a text that is no time or number.` : '');
}
