// @ts-check
import { bytes } from './format.js';

/**
 * Reads a file that a user has chosen: UTF-8, or UTF-16 with a byte-order mark. An error names the file and the cause.
 *
 * @param {File} file
 * @param {number} maxBytes
 * @returns {Promise<string>}
 */
export async function readTextFile(file, maxBytes) {
    if (file.size > maxBytes) throw new Error(`${file.name} has ${bytes(file.size)}, which is too long; allowed: ${bytes(maxBytes)}`);
    const reader = new FileReader(); // unlike File.text, it follows the mark
    await new Promise((resolve, reject) => {
        reader.onload = resolve;
        reader.onerror = () => reject(new Error(`${file.name} cannot be read`));
        reader.readAsText(file);
    });
    const text = String(reader.result);
    if (text.includes('\0') || text.includes('\uFFFD')) throw new Error(`${file.name} is not UTF-8; save it as UTF-8`);
    if (text.trim() === '') throw new Error(`${file.name} is empty`);
    return text;
}
