// @ts-check
import { call } from '../../api.js';
import { mirrorLink } from '../../components/mirrors.js';
import { fill, h } from '../../dom.js';
import { poll } from '../../poll.js';

/**
 * Finds out which of some topics a mirror copies. They are read-only, and an offset that is changed here no longer follows the source.
 *
 * @param {() => void} onAnswer
 * @param {AbortSignal} signal
 */
export function watchMirrored(onAnswer, signal) {
    /** @type {string[]} */
    let names = [];
    /** @type {{name: string, mirror?: string}[]} */
    let known = [];
    const note = h('p', { id: 'no-jobs', class: 'note' });
    const again = poll(async () => {
        while (names.length > 0) {
            const asked = names;
            /** @type {{topics: typeof known}} */
            const { topics } = await call('metadata', { topics: asked }, signal);
            show(topics.map(({ name, mirror }) => ({ name, mirror })));
            if (asked === names) return;
        }
    }, { everyMs: 5000, signal });

    /** @param {typeof known} topics */
    function show(topics) {
        if (JSON.stringify(topics) === JSON.stringify(known)) return;
        known = topics;
        const sentences = known.flatMap(({ name, mirror }) =>
            mirror ? [`The topic ${name} is read-only until the mirror `, mirrorLink({ name: mirror }), ' is promoted. '] : []);
        fill(note, sentences, sentences.length > 0 && 'Send and purge jobs, and retry or discard dead letters, at the source.');
        onAnswer();
    }

    return {
        /** @type {HTMLElement} */ note,
        /** @param {string[]} topics */
        use: (topics) => {
            if (topics.join() === names.join()) return;
            names = topics;
            again();
        },
        /** @param {string} topic false also until the broker has answered for it */
        isWritable: (topic) => known.some(({ name, mirror }) => name === topic && !mirror),
    };
}
