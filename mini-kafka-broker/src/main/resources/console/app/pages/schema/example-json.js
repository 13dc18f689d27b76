// @ts-check
import { newBudget } from './example-budget.js';

const MOST_TRIES = 1000;
/** A double keeps so many digits, and the further ones are noise of its arithmetic. */
const DECIMAL_DIGITS = 15;

/**
 * It follows only the references within the schema.
 *
 * @param {string} text
 * @returns {unknown}
 */
export function jsonSchemaExample(text) {
    const root = JSON.parse(text);
    const spend = newBudget();

    /** @type {(schema: any, inside: any[], variant: number) => any} undefined for a schema inside itself. Variants differ, where that is easy */
    const make = (schema, inside, variant) => {
        spend();
        if (!schema || inside.includes(schema)) return undefined;
        const inner = (/** @type {any} */ part, other = variant) => make(part, [...inside, schema], other);
        const given = [schema.const, schema.examples?.[variant], variant === 0 ? schema.default : undefined, schema.enum?.[variant] ?? schema.enum?.[0]].find((value) => value !== undefined);
        if (given !== undefined) return given;
        if (schema.$ref) return schema.$ref.startsWith('#') ? inner(pointedAt(root, schema.$ref)) : {};
        const choice = (schema.oneOf ?? schema.anyOf)?.find((/** @type {any} */ each) => each.type !== 'null');
        const others = [...schema.allOf ?? [], ...choice ? [choice] : []];
        const parts = others.map((part) => inner(part));
        const type = [schema.type ?? []].flat().find((each) => each !== 'null') ?? (schema.properties && 'object');
        switch (type) {
            case 'object': {
                const required = (schema.required ?? []).map((/** @type {string} */ name) => [name, schema.additionalProperties ?? {}]);
                const properties = Object.entries({ ...Object.fromEntries(required), ...schema.properties });
                return merged([Object.fromEntries(properties.map(([name, part]) => [name, inner(part)])), ...parts]);
            }
            case 'array': return arrayExample(schema, inner);
            case 'string': return stringExample(Object.assign({}, schema, ...others), variant);
            case 'integer':
            case 'number': return numberExample(Object.assign({}, schema, ...others), type === 'integer', variant);
            case 'boolean': return variant > 0;
            default: return parts.length > 1 ? merged(parts) : parts.length === 1 ? parts[0] : null;
        }
    };
    return make(root, [], 0);
}

/** @param {any[]} objects a later one overrides the earlier ones, except with the null of a property that it only requires */
function merged(objects) {
    const all = new Map();
    for (const [name, value] of objects.flatMap((each) => Object.entries(each ?? {}))) all.set(name, value ?? all.get(name) ?? value);
    return Object.fromEntries(all);
}

/**
 * @param {any} root
 * @param {string} pointer such as `#/$defs/item`
 */
function pointedAt(root, pointer) {
    return pointer.split('/').slice(1).reduce((at, step) => at?.[decodeURIComponent(step).replaceAll('~1', '/').replaceAll('~0', '~')], root);
}

/**
 * @param {any} schema
 * @param {(schema: any, variant: number) => unknown} make
 */
function arrayExample({ items, prefixItems, additionalItems, minItems = 0, maxItems = Infinity, uniqueItems }, make) {
    const [first, rest] = Array.isArray(items) ? [items, additionalItems] : [prefixItems ?? [], items];
    const length = Math.min(maxItems, MOST_TRIES, Math.max(minItems, first.length, 1));
    return Array.from({ length }, (_, i) => make(first[i] ?? rest ?? {}, uniqueItems ? i : 0))
        .filter((item, i) => item !== undefined && (item !== null || i < minItems));
}

/**
 * @param {any} schema
 * @param {boolean} isInteger
 * @param {number} variant
 */
function numberExample({ minimum = -Infinity, maximum = Infinity, exclusiveMinimum, exclusiveMaximum, multipleOf }, isInteger, variant) {
    // In draft 4, an exclusive bound is a boolean beside the other one.
    const above = exclusiveMinimum === true ? minimum : typeof exclusiveMinimum === 'number' ? exclusiveMinimum : -Infinity;
    const below = exclusiveMaximum === true ? maximum : typeof exclusiveMaximum === 'number' ? exclusiveMaximum : Infinity;
    const [low, high] = [Math.max(minimum, above), Math.min(maximum, below)];
    const fits = (/** @type {number} */ n) => n >= minimum && n > above && n <= maximum && n < below && (!isInteger || Number.isInteger(n));
    const step = multipleOf ?? 1;
    const nearest = Math.round(Math.min(high, Math.max(low, 0)) / step);
    const found = [];
    for (let i = 0; i < MOST_TRIES && found.length <= variant; i++) {
        const multiple = (nearest + (i % 2 === 0 ? -i / 2 : (i + 1) / 2)) * step;
        const n = Number.isInteger(step) ? multiple : Number(multiple.toPrecision(DECIMAL_DIGITS));
        if (fits(n)) found.push(n);
    }
    return found[variant] ?? Number((low + (high - low) / (variant + 2)).toPrecision(DECIMAL_DIGITS));
}

/**
 * @param {{format?: string, minLength?: number, maxLength?: number}} schema
 * @param {number} variant
 */
function stringExample({ format = '', minLength = 0, maxLength }, variant) {
    const now = new Date().toISOString();
    return new Map(Object.entries({
        'date-time': now, date: now.slice(0, 10), time: now.slice(11), email: 'ann@example.com', uri: 'https://example.com/',
        uuid: '00000000-0000-0000-0000-000000000000', hostname: 'example.com', ipv4: '192.0.2.1', ipv6: '2001:db8::1', duration: 'P1D',
    })).get(format) ?? `${variant || ''}text`.padEnd(Math.min(minLength, 1000), 'x').slice(0, maxLength);
}
