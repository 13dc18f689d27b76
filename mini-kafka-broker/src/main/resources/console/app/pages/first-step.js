// @ts-check
import { copyButton } from '../components/copy.js';
import { panel } from '../components/panel.js';
import { isInternal } from '../components/topics.js';
import { h, setText } from '../dom.js';
import { onSamples } from '../samples.js';
import { createTopicButton } from './create-topic.js';

/**
 * For the overview, while the user sees no topic: where clients connect, and what to try.
 *
 * @param {AbortSignal} signal
 * @returns {HTMLElement}
 */
export function firstStep(signal) {
    const address = h('code', {});
    const command = h('pre', { tabindex: '0', role: 'group', 'aria-label': 'Command' });
    const { root } = panel('First step', { id: 'first-step', actions: createTopicButton(signal) }, h('div', { class: 'stack' },
        h('p', {}, 'You see no topics yet. Any Kafka client can connect with ', address, '. Or write a first record in a shell:'),
        h('div', { class: 'command' }, command, copyButton(() => command.textContent))));
    root.hidden = true;
    onSamples(signal, ({ metadata, topics }) => {
        const servers = metadata.brokers.map(({ host, port }) => `${host.includes(':') ? `[${host}]` : host}:${port}`).join();
        root.hidden = [...topics.keys()].some((name) => !isInternal(name));
        setText(address, `bootstrap.servers=${servers}`);
        setText(command, `echo hello | mini-kafka produce greetings --create -b ${servers}`);
    });
    return root;
}
