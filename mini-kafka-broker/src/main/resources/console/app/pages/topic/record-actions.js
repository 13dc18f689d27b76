// @ts-check
import { urlOf } from '../../api.js';
import { copyButton } from '../../components/copy.js';
import { isInternal } from '../../components/topics.js';
import { h } from '../../dom.js';
import { offer } from '../../permissions.js';
import { link } from '../../router.js';
import { header } from '../queue/letters.js';
import { settleButtons } from '../queue/settle-dialog.js';
import { FAILURE_HEADER, sourceOf } from './headers.js';

/** @typedef {import('../../stream.js').StreamRecord} StreamRecord */

/**
 * The address that shows a record opened.
 *
 * @param {string} topic
 * @param {{partition: number | string, offset: number | string}} place
 * @param {string} [topicId] keeps it from opening a record of a later topic with this name
 */
function recordAddress(topic, { partition, offset }, topicId = '') {
    return link(['topics', topic, 'records'],
        { partition: String(partition), from: 'offset', offset: String(offset), open: `${partition}:${offset}`, topicId });
}

/**
 * What can be done with a record that is open.
 *
 * @param {string} topic
 * @param {string} topicId
 * @param {StreamRecord} record
 * @param {boolean} isMirrored
 * @param {(to: string, change: (whole: StreamRecord) => StreamRecord) => void} send opens the dialog
 */
export function recordActions(topic, topicId, record, isMirrored, send) {
    const source = sourceOf(record);
    const queue = header(record, 'group');
    const button = (/** @type {string} */ text, /** @type {() => void} */ onclick) => h('button', { type: 'button', onclick }, text);
    return [
        source && h('a', { href: recordAddress(source.topic, source) }, 'The original record'),
        copyButton(() => urlOf(recordAddress(topic, record, topicId)), 'Copy link'),
        source && offer(button(`Send back to ${source.topic}`, () => send(source.topic, (whole) => ({
            ...whole, partition: Number(source.partition), headers: whole.headers.filter(({ key }) => !FAILURE_HEADER.test(key)),
        }))), 'WRITE', 'topic', source.topic),
        !isMirrored && queue !== '' && settleButtons(queue, topic, record),
        !isMirrored && queue === '' && !isInternal(topic) && offer(button('Send again', () => send(topic, (whole) => whole)), 'WRITE', 'topic', topic),
        offer(button('Send to…', () => send('', (whole) => whole)), 'WRITE', 'topic'),
        isMirrored && h('small', {}, 'It cannot be sent again while the topic is mirrored.'),
    ];
}
