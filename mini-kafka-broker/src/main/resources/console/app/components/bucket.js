// @ts-check
import { call } from '../api.js';
import { connection } from '../connection.js';
import { fill, h, setLabel, setText } from '../dom.js';
import { bytes, clock } from '../format.js';
import { poll } from '../poll.js';
import { onSamples, samples } from '../samples.js';
import { remark } from './mirrors.js';
import { figure, panel } from './panel.js';

/**
 * The result of `describeBucket`. The url is empty without a bucket, and a time is -1 if it is not known.
 *
 * @typedef {{url: string, savedUpToMs: number, restorableFromMs: number, unsavedMs: number, bytes: number,
 *   topics: {name: string, bytes: number}[], faults: string[], warnings: string[], verifiedMs: number, damagedObjects: number}} Bucket
 */

const DESCRIBE = { method: 'describeBucket', params: {} };

/**
 * For the overview: the tile of the backup, and a panel with its faults and warnings. The tile is on the page only while the broker
 * has a bucket, because the layout of the tiles depends on their number.
 *
 * @param {HTMLElement} figures the row of tiles
 * @param {AbortSignal} signal
 * @param {(isTroubled: boolean) => void} onTrouble is told whether the backup has faults or warnings
 * @returns {HTMLElement} the panel, which is hidden while it is empty
 */
export function backupTile(figures, signal, onTrouble) {
    const tile = figure('Backup', 'backup');
    const list = h('div', {});
    const { root } = panel('Backup', { id: 'backup-problems', calls: () => DESCRIBE }, list);
    root.hidden = true;

    const showRemarks = (/** @type {HTMLElement[]} */ remarks) => {
        root.hidden = remarks.length === 0;
        // An unchanged text keeps its selection, so that a command in it can be copied.
        if (remarks.map((each) => each.textContent).join('') !== list.textContent) fill(list, remarks);
        onTrouble(remarks.length > 0);
    };
    const showUnknown = () => {
        setText(tile.value, 'No answer');
        tile.root.dataset.state = 'away';
    };
    connection.addEventListener('change', () => connection.awaySince === 0 || showUnknown(), { signal });
    watchBucket(signal, 3000, (bucket) => {
        if (bucket.url === '') tile.root.remove();
        else if (!tile.root.parentNode) figures.append(tile.root);
        const [text, state] = stateOf(bucket);
        setText(tile.value, text);
        tile.root.dataset.state = state;
        setText(tile.note, `${bucket.savedUpToMs < 0 ? '' : `saved up to ${clock(bucket.savedUpToMs)}\n`}${bytes(bucket.bytes)} in the bucket\n${verification(bucket)}`);
        setLabel(tile.root, 'title', bucket.url + (bucket.restorableFromMs < 0 ? '' : `, restorable from ${clock(bucket.restorableFromMs)}`));
        showRemarks([
            ...bucket.faults.map((fault) => remark('bad', 'fault', fault)),
            ...bucket.warnings.map((warning) => remark('warn', 'warning', warning)),
        ]);
    }, (error) => {
        if (!tile.root.parentNode) return;
        showUnknown();
        showRemarks([remark('bad', 'error', error.message)]);
    });
    return root;
}

/**
 * For the page of a topic: the size of its records in the newest restore point. It is empty without a bucket.
 *
 * @param {string} topic
 * @param {AbortSignal} signal
 * @returns {HTMLElement}
 */
export function bucketNote(topic, signal) {
    const root = h('p', { id: 'in-bucket', class: 'note' });
    watchBucket(signal, 10000, (bucket) => {
        const saved = bucket.topics.find((each) => each.name === topic);
        setText(root, saved ? `${bytes(saved.bytes)} in the bucket` : '');
    }, () => setText(root, ''));
    return root;
}

/**
 * @param {Bucket} bucket
 * @returns {string} the time and the result of the last verification
 */
function verification(bucket) {
    if (bucket.verifiedMs < 0) return 'not yet verified';
    return `verified ${clock(bucket.verifiedMs)}: ${bucket.damagedObjects === 0 ? 'no damage' : `${bucket.damagedObjects} damaged`}`;
}

/**
 * The broker decides when changes are overdue, and reports that as a warning.
 *
 * @param {Bucket} bucket
 * @returns {[string, string]} the text and the state of the tile
 */
function stateOf(bucket) {
    if (bucket.faults.length > 0) return ['Failing', 'bad'];
    if (bucket.warnings.length > 0) return ['Needs attention', 'warn'];
    return bucket.savedUpToMs < 0 ? ['Starting', 'away'] : ['Fresh', 'good'];
}

/**
 * Polls only for a user who may see the sizes of the disks, which need the same permission. Each refusal would be a line in the
 * broker's audit log.
 *
 * @param {AbortSignal} signal
 * @param {number} everyMs
 * @param {(bucket: Bucket) => void} onBucket
 * @param {(error: Error) => void} onError
 */
export function watchBucket(signal, everyMs, onBucket, onError) {
    let hasAsked = false;
    const again = poll(async () => {
        if (samples.last === null || samples.last.totalBytes < 0) return;
        hasAsked = true;
        onBucket(await call(DESCRIBE.method, DESCRIBE.params, signal));
    }, { everyMs, signal, onError });
    onSamples(signal, () => hasAsked || again());
}
