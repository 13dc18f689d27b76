package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.bucket.DeletionSettings;
import io.minikafka.broker.feature.bucket.restore.RestoreOptions.Flag;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.topic.config.DeletionKeys;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps a restored broker from deleting what the lost one would have kept. A saved setting that the restored broker lacks becomes a
 * dynamic one, which also reaches the brokers that join later. In any doubt, deletion is paused.
 *
 * @param dynamic the dynamic settings of the restored broker
 * @param lines tell the operator
 */
record RestoredSettings(BrokerConfigs dynamic, List<String> lines) {

    static RestoredSettings of(RestorePlan plan, BrokerConfig config, RestoreOptions options) {
        BrokerConfigs before = plan.image().brokerConfigs();
        DeletionSettings own = new DeletionSettings(config, before);
        Map<String, String> saved = plan.settings();
        Map<String, String> applied = new TreeMap<>();
        List<String> unknown = new ArrayList<>();
        List<String> doubts = doubts(plan, options);
        for (Key<?> key : DeletionKeys.SAVED) {
            String value = saved.get(key.name());
            boolean differs = value != null && !meaning(key, value).equals(meaning(key, own.value(key)));
            if (value == null && own.stated(key).isEmpty()) {
                unknown.add(key.name() + "=" + key.defaultText());
            } else if (differs && own.stated(key).isEmpty()) {
                applied.put(key.name(), value);
            } else if (differs) {
                doubts.add(key.name() + " is " + own.value(key) + " here, but " + value + " in the backup");
            }
        }
        if (!unknown.isEmpty()) {
            doubts.add("the backup is of an earlier release, and does not say whether these defaults are right: "
                    + String.join(" ", unknown));
        }
        Map<String, String> ofAll = new TreeMap<>(before.of(BrokerConfigs.ALL));
        ofAll.putAll(applied);
        if (!doubts.isEmpty()) {
            ofAll.put(BrokerConfigs.DELETION_PAUSED, "true");
        }
        return new RestoredSettings(before.with(BrokerConfigs.ALL, ofAll), describe(applied, doubts));
    }

    private static List<String> doubts(RestorePlan plan, RestoreOptions options) {
        List<String> doubts = new ArrayList<>();
        if (options.has(Flag.COPY) || options.choice().atMs() != Long.MAX_VALUE) {
            doubts.add("this is a copy of the past");
        }
        if (!plan.chain().isWhole()) {
            doubts.add("a lost restore point may have changed the retention");
        }
        if (plan.image().brokerConfigs().pausesDeletion()) {
            doubts.add("deletion was paused at the time of the backup");
        }
        return doubts;
    }

    private static Object meaning(Key<?> key, String text) {
        Object value = Settings.parse(List.of(key), Map.of(key.name(), text)).get(key);
        return value instanceof List<?> policies ? Set.copyOf(policies) : value;
    }

    private static List<String> describe(Map<String, String> applied, List<String> doubts) {
        List<String> lines = new ArrayList<>();
        if (!applied.isEmpty()) {
            lines.add("These settings of the backup override those of files and options, until you remove them with"
                    + " mini-kafka configs unset --broker NAME:");
            applied.forEach((name, value) -> lines.add("  " + name + "=" + value));
        }
        doubts.forEach(doubt -> lines.add("Nothing expires, because " + doubt + "."));
        if (!doubts.isEmpty()) {
            lines.add("Set the retention that you want with mini-kafka configs set --broker NAME=VALUE, and then run:"
                    + " mini-kafka configs unset --broker " + BrokerConfigs.DELETION_PAUSED);
        }
        return lines;
    }
}
