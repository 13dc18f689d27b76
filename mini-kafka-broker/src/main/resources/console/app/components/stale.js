// @ts-check
import { connection } from '../connection.js';
import { setText } from '../dom.js';
import { duration } from '../format.js';
import { staleAgeMs } from '../poll.js';

/**
 * Shows the age of the page's data while a refresh is overdue. The banner takes over when the broker is away.
 *
 * @param {HTMLElement} root
 */
export function staleNote(root) {
    setInterval(() => {
        const ageMs = staleAgeMs();
        root.hidden = ageMs === 0 || connection.awaySince !== 0;
        setText(root, `Some of this page is ${duration(ageMs)} old. Refreshing…`);
    }, 1000);
}
