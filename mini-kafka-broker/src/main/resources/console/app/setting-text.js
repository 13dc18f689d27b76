// @ts-check

/** Values of settings as people write and read them, by the rules of the class `SettingText`. */

/** @type {Record<string, number>} the largest first */
const TIMES = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };
/** @type {Record<string, number>} the largest first */
const BINARY_SIZES = { TiB: 2 ** 40, GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10 };
/** @type {Record<string, number>} */
const SIZES = { ...BINARY_SIZES, TB: 1e12, GB: 1e9, MB: 1e6, KB: 1e3, B: 1 };
const BYTES = /\.bytes(\.per\.second)?$|_byte_rate$|buffer\.(memory|size)$/;

/** @type {Record<string, string[]>} */
const CHOICES = {
    'cleanup.policy': ['delete', 'compact', 'compact,delete', ''],
    'compression.type': ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd'],
    'flush.policy': ['os', 'interval', 'commit'],
    'message.timestamp.type': ['CreateTime', 'LogAppendTime'],
    'share.isolation.level': ['read_uncommitted', 'read_committed'],
    'share.ordering': ['none', 'key'],
};

/**
 * @param {{name: string, type?: string}} setting
 * @returns {string[] | undefined} all values that it takes, if they are few
 */
export function choicesOf({ name, type }) {
    return type === 'boolean' ? ['true', 'false'] : Object.hasOwn(CHOICES, name) ? CHOICES[name] : undefined;
}

/** @param {string} name */
export function unitsHint(name) {
    return name.endsWith('.ms') ? 'A number means milliseconds. You can write 90s, 12h or 7d.'
        : BYTES.test(name) ? 'A number means bytes. You can write 512KiB, 10MB or 1GiB.' : '';
}

/**
 * What the broker gets: a number for `7d` or `1GiB`, also in a list, and every other text unchanged.
 *
 * @param {string} name
 * @param {string} text
 */
export function settingValue(name, text) {
    const units = unitsOf(name);
    return text.split(',').map((part) => {
        const [, number, unit = ''] = /^(\d{1,9}) ?([a-zA-Z]+)$/.exec(part.trim()) ?? [];
        return Object.hasOwn(units, unit) ? String(BigInt(number) * BigInt(units[unit])) : part;
    }).join();
}

/**
 * As {@link settingValue}, but a word, or a unit that does not fit, is an error. The broker's message would name no units.
 *
 * @param {string} name
 * @param {string} text
 */
export function checkedValue(name, text) {
    const value = settingValue(name, text);
    const units = Object.keys(unitsOf(name));
    if (units.length > 0 && /[a-zA-Z]/.test(value)) {
        throw new Error(`${name} is ${text}; allowed: a whole number, alone or with ${units.join(', ')}`);
    }
    return value;
}

/**
 * @param {string} name
 * @returns {Record<string, number>}
 */
function unitsOf(name) {
    return name.endsWith('.ms') ? TIMES : BYTES.test(name) ? SIZES : {};
}

/**
 * The reverse of {@link settingValue}: `7d` for 604800000. A value stays as it is if no unit fits it.
 *
 * @param {string} name
 * @param {string} value
 */
export function shortest(name, value) {
    const units = Object.entries(name.endsWith('.ms') ? TIMES : BYTES.test(name) ? BINARY_SIZES : {});
    return value.split(',').map((part) => {
        const unit = /^[1-9]\d{0,14}$/.test(part) && units.find(([, size]) => Number(part) % size === 0 && Number(part) / size < 1e9);
        return unit ? `${Number(part) / unit[1]}${unit[0]}` : part;
    }).join();
}

/**
 * @param {string} name
 * @param {string} value
 * @returns {string} such as `7d (604800000)`
 */
export function withUnit(name, value) {
    return shortest(name, value) === value ? value : `${shortest(name, value)} (${value})`;
}
