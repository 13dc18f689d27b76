// @ts-check
import { count } from '../../format.js';
import { readToEnd } from '../../stream.js';
import { wholeRecord } from './browse.js';
import { fieldsOf, parseColumns } from './view.js';

/**
 * Counts the records of a stream, optionally by a field. Only the counts are kept.
 *
 * @typedef {import('../../stream.js').StreamRecord} StreamRecord
 * @typedef {import('./view.js').Field} Field
 * @typedef {(record: StreamRecord) => Field | undefined} Grouping
 * @typedef {{field: Field, records: number}} Row
 */

const MOST_VALUES = 100_000;
const MOST_CHARS = 16 * 1024 * 1024;
/** Those that a stream sends without their content. Each is read afterwards. */
const MOST_LONG_RECORDS = 1000;
const NULL = { text: 'null', isJson: true };
const NATURAL_ORDER = new Intl.Collator('en', { numeric: true });

/**
 * @param {string} text a part of the record, or the path of a field
 * @param {import('./view.js').View} view
 * @returns {Grouping}
 */
export function groupingBy(text, view) {
    const columns = parseColumns(text, 'By', 1);
    return (record) => fieldsOf(record, columns, view)[0];
}

export class Tally {
    total = 0;
    /** Counted records that lack the field. */
    missing = 0;
    /** Whether records were deleted before they could be read. */
    hasGap = false;
    /** @type {import('../../stream.js').Progress | null} */
    progress = null;
    /** @type {Map<string, Row>} */
    #rows = new Map();
    /** @type {Map<string, Row>} the text "null" is another value than null */
    #nullTexts = new Map();
    #chars = 0;
    /** @type {Map<number, number>} by partition, since a stream that breaks can repeat records */
    #lastOffsets = new Map();
    /** @type {StreamRecord[]} */
    #long = [];
    #grouping;

    /** @param {Grouping | null} grouping */
    constructor(grouping) {
        this.#grouping = grouping;
    }

    /**
     * Fails unless all records were read.
     *
     * @param {string} topic
     * @param {Record<string, string>} params of the stream
     * @param {AbortSignal} signal
     */
    async read(topic, params, signal) {
        await readToEnd(topic, { ...params, limit: '', skipUntestable: 'true', decode: String(this.#grouping !== null) }, {
            record: (record) => this.#receive(record),
            gap: () => (this.hasGap = true),
            end: (progress) => (this.progress = progress),
        }, signal);
        for (const record of this.#long) this.#add(await wholeRecord(topic, record, signal));
    }

    /** The most frequent value comes first. */
    rows() {
        return [...this.#rows.values(), ...this.#nullTexts.values()].sort((a, b) => b.records - a.records || NATURAL_ORDER.compare(a.field.text, b.field.text));
    }

    /** @param {StreamRecord} record */
    #receive(record) {
        if (record.offset <= (this.#lastOffsets.get(record.partition) ?? -1)) return;
        this.#lastOffsets.set(record.partition, record.offset);
        if (!record.truncated || !this.#grouping) this.#add(record);
        else if (this.#long.push(record) > MOST_LONG_RECORDS) {
            throw new Error(`More than ${count(MOST_LONG_RECORDS)} records exceed 1 MiB. Count them with mini-kafka consume.`);
        }
    }

    /** @param {StreamRecord} record */
    #add(record) {
        this.total++;
        if (!this.#grouping) return;
        const field = this.#grouping(record) ?? NULL;
        if (field === NULL) this.missing++;
        const rows = field.text === 'null' && !field.isJson ? this.#nullTexts : this.#rows;
        let row = rows.get(field.text);
        if (!row) {
            this.#chars += field.text.length;
            if (this.#rows.size === MOST_VALUES || this.#chars > MOST_CHARS) {
                throw new Error(`The field has too many different values; allowed: ${count(MOST_VALUES)}, with ${count(MOST_CHARS)} `
                    + 'characters in all. Choose another field, or fewer records.');
            }
            row = { field: structuredClone(field), records: 0 }; // a part of a string would keep the whole record in memory
            rows.set(row.field.text, row);
        }
        row.records++;
    }
}
