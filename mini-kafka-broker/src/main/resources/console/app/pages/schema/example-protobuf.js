// @ts-check
import { newBudget } from './example-budget.js';

/**
 * @typedef {{name: string, type: string, isList: boolean, mapKey?: string}} Field
 * @typedef {{name: string, fields: Field[], firstValue?: string, isEnum: boolean}} Type a message or an enum, by its full name
 */

const STRING_OR_COMMENT = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\/\/.*|\/\*[^]*?\*\//g;
const FIELD = /^(?:(repeated|optional|required)\s+)?(?:map\s*<\s*(\w+)\s*,\s*([\w.]+)\s*>\s*|([\w.]+)\s+)(\w+)\s*=\s*\d/;
const NUMBER = /^(double|float|[su]?int(32|64)|s?fixed(32|64))$/;

/**
 * An example of the first message. It has the first field of each `oneof`, and lacks the well-known types other than times.
 *
 * @param {string} schema
 * @param {string[]} referenced
 * @returns {unknown}
 */
export function protobufExample(schema, referenced) {
    const own = typesOf(schema);
    const types = new Map([...referenced.flatMap(typesOf), ...own].map((type) => [type.name, type]));
    const scalars = new Map(Object.entries({
        string: 'text', bytes: '', bool: false, 'google.protobuf.Timestamp': new Date().toISOString(), 'google.protobuf.Duration': '1s',
    }));
    const spend = newBudget();

    /** @type {(name: string, scope: string, inside: Type[]) => unknown} undefined for a message inside itself */
    const make = (name, scope, inside) => {
        spend();
        if (NUMBER.test(name)) return 0;
        const outer = name.startsWith('.') ? [''] : scope.split('.').map((_, i, parts) => `${parts.slice(0, parts.length - i).join('.')}.`);
        const type = outer.map((prefix) => types.get(prefix + name)).find(Boolean);
        if (!type || inside.includes(type)) return scalars.get(name.replace(/^\./, ''));
        return type.isEnum ? type.firstValue : Object.fromEntries(type.fields.map(({ name: field, type: of, isList, mapKey }) => {
            const value = make(of, type.name, [...inside, type]);
            const key = mapKey === 'string' ? 'key' : String(scalars.get(mapKey ?? '') ?? 0);
            return [field, value === undefined ? undefined : mapKey ? { [key]: value } : isList ? [value] : value];
        }));
    };
    return make(own.find((type) => !type.isEnum)?.name ?? '', '', []);
}

/**
 * @param {string} text of a file
 * @returns {Type[]} in their order; each name begins with a dot
 */
function typesOf(text) {
    const plain = text.replace(STRING_OR_COMMENT, ' ');
    const space = /\bpackage\s+([\w.]+)/.exec(plain)?.[1];
    /** @type {Type[]} */
    const types = [];
    /** @type {{type?: Type, isOneOf?: boolean}[]} the blocks that are open; fields go to the type of the last */
    const blocks = [];
    for (const [, untrimmed, end] of plain.matchAll(/([^{};]*)([{};]|$)/g)) {
        const statement = untrimmed.trim();
        const block = blocks.at(-1);
        const [, label, mapKey, mapValue, single, name] = FIELD.exec(statement) ?? [];
        if (block?.type?.isEnum) {
            block.type.firstValue ??= /^(\w+)\s*=/.exec(statement)?.[1];
        } else if (block?.type && name && single !== 'option') {
            block.type.fields.push({ name, type: mapValue ?? single, isList: label === 'repeated', mapKey });
            if (block.isOneOf) block.type = undefined;
        }
        const [, kind, title] = /^(message|enum|oneof)\s+(\w+)$/.exec(statement) ?? [];
        if (end === '}') {
            blocks.pop();
        } else if (end === '{' && (kind === 'message' || kind === 'enum')) {
            types.push({ name: `${block?.type?.name ?? (space ? `.${space}` : '')}.${title}`, fields: [], isEnum: kind === 'enum' });
            blocks.push({ type: types.at(-1) });
        } else if (end === '{') {
            blocks.push(kind === 'oneof' ? { type: block?.type, isOneOf: true } : {});
        }
    }
    return types;
}
