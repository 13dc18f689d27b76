// @ts-check
import { newBudget } from './example-budget.js';

/**
 * It follows only the references within the schema.
 *
 * @param {string} text
 * @returns {unknown}
 */
export function jsonSchemaExample(text) {
    const root = JSON.parse(text);
    const spend = newBudget();

    /** @type {(schema: any, inside: any[]) => any} undefined for a schema inside itself */
    const make = (schema, inside) => {
        spend();
        if (!schema || inside.includes(schema)) return undefined;
        const inner = (/** @type {any} */ part) => make(part, [...inside, schema]);
        const given = [schema.const, schema.examples?.[0], schema.default, schema.enum?.[0]].find((value) => value !== undefined);
        if (given !== undefined) return given;
        if (schema.$ref) return schema.$ref.startsWith('#') ? inner(pointedAt(root, schema.$ref)) : {};
        const choice = (schema.oneOf ?? schema.anyOf)?.find((/** @type {any} */ each) => each.type !== 'null');
        const parts = [...schema.allOf ?? [], ...choice ? [choice] : []].map(inner);
        switch ([schema.type ?? []].flat().find((type) => type !== 'null') ?? (schema.properties && 'object')) {
            case 'object':
                return Object.assign(Object.fromEntries(Object.entries(schema.properties ?? {}).map(([name, part]) => [name, inner(part)])), ...parts);
            case 'array': return [inner(schema.items)].filter((item) => item !== undefined && item !== null);
            case 'string': return stringExample(schema);
            case 'integer':
            case 'number': return schema.minimum ?? (schema.exclusiveMinimum === undefined ? Math.min(0, schema.maximum ?? 0) : schema.exclusiveMinimum + 1);
            case 'boolean': return false;
            default: return parts.length > 1 ? Object.assign({}, ...parts) : parts.length === 1 ? parts[0] : null;
        }
    };
    return make(root, []);
}

/**
 * @param {any} root
 * @param {string} pointer such as `#/$defs/item`
 */
function pointedAt(root, pointer) {
    return pointer.split('/').slice(1).reduce((at, step) => at?.[decodeURIComponent(step).replaceAll('~1', '/').replaceAll('~0', '~')], root);
}

/** @param {{format?: string, minLength?: number, maxLength?: number}} schema */
function stringExample({ format = '', minLength = 0, maxLength }) {
    const now = new Date().toISOString();
    return new Map(Object.entries({
        'date-time': now, date: now.slice(0, 10), time: now.slice(11), email: 'ann@example.com', uri: 'https://example.com/',
        uuid: '00000000-0000-0000-0000-000000000000',
    })).get(format) ?? 'text'.padEnd(Math.min(minLength, 1000), 'x').slice(0, maxLength);
}
