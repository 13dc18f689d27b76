// @ts-check
import { call } from '../../api.js';
import { panel } from '../../components/panel.js';
import { fill, h } from '../../dom.js';
import { poll } from '../../poll.js';
import { aclsTable } from '../access/acls.js';

const DESCRIBE = { method: 'describeAcls', params: {} };

/**
 * The ACLs that apply to a topic: by its name, by a prefix, or to all topics.
 *
 * @param {import('./topic.js').Tab} tab
 */
export function accessTab({ root, topic, signal }) {
    const acls = aclsTable('No ACL applies to this topic.', () => '', () => again());
    const all = panel('ACLs', { id: 'acls', calls: () => DESCRIBE, actions: h('a', { class: 'button quiet', href: '#/access' }, 'All ACLs') }, acls.root);
    fill(root, all.root);
    const again = poll(async () => {
        /** @type {{acls: import('../access.js').Acl[]}} */
        const result = await call(DESCRIBE.method, DESCRIBE.params, signal);
        acls.update(result.acls.filter(({ type, pattern, name }) =>
            type === 'TOPIC' && (pattern === 'PREFIXED' ? topic.startsWith(name) : name === topic || name === '*')));
        all.works();
    }, { everyMs: 5000, signal, onError: all.fail });
}
