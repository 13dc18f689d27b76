// @ts-check
import { heading, panel } from '../components/panel.js';
import { describeQueues, queuesTable } from '../components/queues.js';
import { fill, h } from '../dom.js';
import { offer } from '../permissions.js';
import { onSamples, samples } from '../samples.js';
import { createQueueDialog } from './queue/create.js';
import { queuePage } from './queue/queue.js';

/**
 * `#/queues` and what is below it.
 *
 * @type {import('../router.js').Page}
 */
export function queuesPages(visit) {
    if (visit.path.length > 0) queuePage(visit);
    else queuesPage(visit);
}

/** @param {import('../router.js').Visit} visit */
function queuesPage({ root, signal, title }) {
    title('Queues');
    const queues = queuesTable('Share groups');
    const all = panel('All queues', {
        calls: () => [{ method: 'listGroups', params: {} }, describeQueues(samples.last?.queues ?? [])],
    }, queues.root);
    const create = h('button', { type: 'button', class: 'primary', id: 'create-queue', onclick: createQueueDialog }, 'Create a queue');
    fill(root, heading('Queues', offer(create, 'ALTER_CONFIGS', 'group')), all.root);
    onSamples(signal, (s) => {
        all.works();
        queues.update(s.queues);
    }, all.fail);
}
