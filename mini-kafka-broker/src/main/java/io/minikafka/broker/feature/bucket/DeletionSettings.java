package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.topic.config.DeletionKeys;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.common.config.Key;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The values that the {@link DeletionKeys} have on one broker. */
public record DeletionSettings(BrokerConfig atStart, BrokerConfigs dynamic) {

    /** Returns empty if the built-in default applies. */
    public Optional<String> stated(Key<?> key) {
        return dynamic.value(atStart.brokerId(), key.name())
                .or(() -> Optional.ofNullable(atStart.settings().given().get(key.name())))
                .map(String::trim);
    }

    public String value(Key<?> key) {
        return stated(key).orElse(key.defaultText());
    }

    /**
     * Includes the defaults, because a later release may have others. A cluster saves the values that keep the most, so that a restore
     * does not adopt one broker's mistake.
     */
    Map<String, String> toSave(Optional<SharedRetention> cluster) {
        Map<String, String> values = new TreeMap<>();
        DeletionKeys.SAVED.forEach(key -> values.put(key.name(), value(key)));
        cluster.ifPresent(shared -> shared.others().forEach((id, settings) -> extend(values, id, settings)));
        return values;
    }

    private void extend(Map<String, String> values, int otherBroker, Map<String, String> settings) {
        values.replaceAll((name, own) -> DeletionKeys.keepingMore(
                name,
                own,
                dynamic.value(otherBroker, name)
                        .orElse(settings.getOrDefault(name, own))
                        .trim()));
    }

    /** For how long restore points are kept now. */
    public long historyMs() {
        return dynamic.pausesDeletion()
                ? DeletionKeys.LONGEST_HISTORY.toMillis()
                : Long.parseLong(value(DeletionKeys.HISTORY_MS));
    }
}
