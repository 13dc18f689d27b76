package io.minikafka.broker.cluster.retention;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.api.DescribeRetention;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What a node has reported about itself.
 *
 * @param madeNanos by the monotonic clock of this broker
 * @param clockMs the time of the node's machine at that moment
 * @param settings those that delete data, as the node was started
 */
record NodeReport(int id, long madeNanos, long clockMs, Map<String, String> settings) {
    /** The age counts from the request and is rounded up, so that a report does not get younger when nodes pass it on. */
    static NodeReport of(DescribeRetention.Node node, long askedNanos) {
        return new NodeReport(
                node.id, askedNanos - TimeUnit.MILLISECONDS.toNanos(node.ageMs + 1), node.clockMs, node.settings);
    }

    DescribeRetention.Node toMessage(long nowNanos) {
        return new DescribeRetention.Node(id, ageMs(nowNanos), clockMs, settings);
    }

    long ageMs(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - madeNanos);
    }

    long clockMsAt(long nowNanos) {
        return clockMs + ageMs(nowNanos);
    }

    /** The values that apply on the node. Equal values get equal texts. Throws if this release cannot parse one. */
    Map<String, String> settingsWith(BrokerConfigs dynamic) {
        Map<String, String> given = new HashMap<>(settings);
        given.replaceAll((name, atStart) -> dynamic.value(id, name).orElse(atStart));
        Map<String, String> values = SharedRetention.settingsOf(TopicConfig.defaults(given));
        for (Lifetime kind : Lifetime.values()) {
            if (given.containsKey(kind.setting)) {
                values.put(
                        kind.setting,
                        Long.toString(Long.parseLong(given.get(kind.setting).strip())));
            }
        }
        return values;
    }
}
