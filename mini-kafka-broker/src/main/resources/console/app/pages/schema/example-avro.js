// @ts-check
import { newBudget } from './example-budget.js';

/** @type {Record<string, unknown>} */
const PRIMITIVES = { null: null, boolean: false, int: 0, long: 0, float: 0, double: 0, bytes: '', string: 'text' };

/**
 * @param {string} schema
 * @param {string[]} referenced
 * @returns {unknown}
 */
export function avroExample(schema, referenced) {
    /** @type {Map<string, {type: any, space: string}>} by full name */
    const named = new Map();
    const all = [...referenced, schema].map((text) => JSON.parse(text));
    const spend = newBudget();
    for (const type of all) collect(type, '', named);

    /** @type {(type: any, space: string, inside: any[]) => unknown} undefined for a record inside itself */
    const make = (type, space, inside) => {
        spend();
        if (Array.isArray(type)) return make(type.find((branch) => branch !== 'null') ?? 'null', space, inside) ?? null;
        if (typeof type === 'string') {
            const found = named.get(`${space}.${type}`) ?? named.get(type);
            return found ? make(found.type, found.space, inside) : PRIMITIVES[type];
        }
        const logical = logicalExample(type);
        if (logical !== undefined) return logical;
        switch (type.type) {
            case 'record':
            case 'error':
                return inside.includes(type) ? undefined : Object.fromEntries(type.fields.map(
                    (/** @type {any} */ field) => [field.name, make(field.type, spaceOf(type, space), [...inside, type])]));
            case 'enum': return type.symbols[0];
            case 'array': return [make(type.items, space, inside)].filter((item) => item !== undefined);
            case 'map': return { key: make(type.values, space, inside) };
            case 'fixed': return btoa('\0'.repeat(type.size));
            default: return make(type.type, space, inside);
        }
    };
    return make(all.at(-1), '', []);
}

/**
 * @param {{name: string, namespace?: string}} type
 * @param {string} outer
 */
function spaceOf({ name, namespace }, outer) {
    return name.includes('.') ? name.slice(0, name.lastIndexOf('.')) : namespace ?? outer;
}

/**
 * @param {any} type
 * @param {string} outer
 * @param {Map<string, {type: any, space: string}>} named
 */
function collect(type, outer, named) {
    if (!type || typeof type === 'string') return;
    const space = type.name ? spaceOf(type, outer) : outer;
    if (type.name) named.set([space, type.name.split('.').at(-1)].filter(Boolean).join('.'), { type, space });
    const inner = Array.isArray(type) ? type : [type.type, type.items, type.values, ...(type.fields ?? []).map((/** @type {any} */ field) => field.type)];
    for (const each of inner) collect(each, space, named);
}

/** @param {{logicalType?: string}} type */
function logicalExample({ logicalType = '' }) {
    const now = new Date().toISOString().slice(0, 19);
    return new Map(Object.entries({
        date: now.slice(0, 10), time: now.slice(11), timestamp: `${now}Z`, 'local-timestamp': now, decimal: 0,
        uuid: '00000000-0000-0000-0000-000000000000', duration: { months: 0, days: 0, milliseconds: 0 },
    })).get(logicalType.replace(/-(millis|micros|nanos)$/, ''));
}
