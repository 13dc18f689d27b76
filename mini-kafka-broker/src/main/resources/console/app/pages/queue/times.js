// @ts-check
import { settingValue } from '../../setting-text.js';

/**
 * A time that a user has typed, in milliseconds. It needs a unit, because a bare 5 would be 5 ms.
 *
 * @param {string} name of the field, for the message
 * @param {string} text
 */
export function milliseconds(name, text) {
    const time = text.trim();
    const ms = settingValue('.ms', time);
    if (ms === time && time !== '0') throw new Error(`${name} has "${time}"; allowed: times such as 500ms, 90s, 30m, 2h, 7d`);
    return ms;
}
