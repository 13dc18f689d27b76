// @ts-check
import { BrokerError, call, callForOne } from '../../api.js';

const HIDDEN_OR_GONE = [
    'CLUSTER_AUTHORIZATION_FAILED', 'GROUP_AUTHORIZATION_FAILED', 'TOPIC_AUTHORIZATION_FAILED', 'GROUP_ID_NOT_FOUND',
];

/**
 * Says why a topic should not get more partitions, by the rules of `topics grow`. Hidden groups are no reason.
 *
 * @param {string} topic
 * @returns {Promise<string | null>}
 */
export async function objectionToGrowing(topic) {
    let dependent;
    try {
        const { mayHaveStreamsGroups } = await call('metadata', { topics: [] });
        if (!mayHaveStreamsGroups) return null;
        dependent = await dependentGroupIds(topic);
    } catch (e) {
        if (e instanceof BrokerError) return `Cannot tell whether a streams group uses ${topic}: ${e.message}`;
        throw e;
    }
    return dependent.length === 0 ? null
        : `${topic} is used by streams ${dependent.length === 1 ? 'group' : 'groups'} ${dependent.join(', ')}. `
            + 'More partitions can stop the application, or move keys away from their state and make its results wrong. '
            + 'Before you add them anyway, read "Growing a topic of a streams group" in docs/reference/limits.md.';
}

/** @param {string} topic */
async function dependentGroupIds(topic) {
    /** @type {{groups?: {groupId: string, type: string}[]}} */
    const { groups = [] } = await call('listGroups', { requireAll: true }).catch(emptyIfHiddenOrGone);
    const dependent = [];
    for (const { groupId } of groups.filter((group) => group.type === 'streams')) {
        /** @type {{streams?: import('../../samples.js').Streams}} */
        const { streams } = await callForOne('describeGroups', { groups: [groupId] }, 'groups').catch(emptyIfHiddenOrGone);
        if (streams?.subtopologies.some((part) => depends(part, topic))) dependent.push(groupId);
    }
    return dependent;
}

/** @param {unknown} failure */
function emptyIfHiddenOrGone(failure) {
    if (failure instanceof BrokerError && HIDDEN_OR_GONE.includes(failure.error)) return {};
    throw failure;
}

/**
 * @param {import('../../samples.js').Subtopology} part
 * @param {string} topic
 */
function depends(part, topic) {
    const writesInternalTopics = part.changelogTopics.length > 0 || part.repartitionSinkTopics.length > 0;
    return (writesInternalTopics && part.sourceTopics.includes(topic))
        || part.repartitionSourceTopics.includes(topic) || part.changelogTopics.includes(topic);
}
