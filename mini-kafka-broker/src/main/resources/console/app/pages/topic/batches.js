// @ts-check
/** @typedef {import('../../stream.js').StreamRecord} StreamRecord */

const SHOW_EVERY_MS = 150;

/**
 * Shows what comes a few times a second, so that a fast topic does not stop the page.
 *
 * @param {ReturnType<typeof import('./record-table.js').recordTable>} table
 * @param {(records: StreamRecord[]) => void} show puts them into the table
 * @param {AbortSignal} signal
 */
export function batches(table, show, signal) {
    /** @type {StreamRecord[]} */
    let waiting = [];
    /** @type {import('../../stream.js').TransactionEnd[]} since the table has changed */
    let ends = [];
    let timer = 0;
    let after = () => {};
    const flush = () => {
        clearTimeout(timer);
        timer = 0;
        if (ends.length > 0) table.endTransactions(ends);
        ends = [];
        if (waiting.length > 0) show(waiting);
        waiting = [];
        after();
    };
    const soon = () => {
        if (timer === 0) timer = setTimeout(flush, SHOW_EVERY_MS);
    };
    signal.addEventListener('abort', () => clearTimeout(timer));
    return {
        /** @param {StreamRecord} record */
        add: (record) => {
            waiting.push(record);
            if (waiting.length > 2 * table.most) waiting = waiting.slice(-table.most); // no more than these will be seen
            soon();
        },
        /** @param {import('../../stream.js').TransactionEnd} end */
        end: (end) => {
            for (const record of waiting) {
                if (record.transaction === 'open' && record.partition === end.partition && record.producerId === end.producerId) {
                    record.transaction = end.committed ? undefined : 'aborted';
                }
            }
            ends.push(end);
            soon();
        },
        flush,
        /** @param {() => void} callback each time that something was shown */
        after: (callback) => (after = callback),
    };
}
