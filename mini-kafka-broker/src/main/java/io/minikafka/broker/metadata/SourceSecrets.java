package io.minikafka.broker.metadata;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The passwords, keys and tokens with which mirrors log in at their sources. A cluster without a key cannot tell a node from a
 * client, so whoever reaches it could get its metadata. Such a cluster stores none of them.
 */
public final class SourceSecrets {
    private SourceSecrets() {}

    private static boolean isSecret(String setting) {
        return setting.matches(".*(jaas\\.config|password|key|user\\.info|token|secret)");
    }

    /** Throws {@link ErrorCode#POLICY_VIOLATION} if the command would store a secret. */
    public static void requireNone(MetadataCommand command) {
        if (command instanceof MirrorCommand.Create create) {
            requireNone(create.mirror(), create.created().sourceConfig());
        } else if (command instanceof MirrorCommand.Reconfigure change) {
            requireNone(change.mirror(), change.sourceConfig().orElse(Map.of()));
        }
    }

    /** The same check for the first image of a cluster. */
    public static void requireNone(MetadataImage image) {
        image.mirrors().forEach((name, mirror) -> requireNone(name, mirror.sourceConfig()));
    }

    private static void requireNone(String mirror, Map<String, String> sourceConfig) {
        Set<String> secrets = new TreeSet<>(sourceConfig.keySet());
        secrets.removeIf(name -> !isSecret(name) || sourceConfig.get(name).isBlank());
        if (!secrets.isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.POLICY_VIOLATION,
                    "the source config of mirror " + mirror + " has " + String.join(", ", secrets)
                            + ", and the brokers of this cluster have no key, so whoever reaches them could pose as a"
                            + " broker and read it; give them one with cluster.keystore.location, which needs no logins"
                            + " of clients (see docs/operate/migrate.md#1-start-the-destination)");
        }
    }

    /** Returns the image without the secrets that an earlier release has stored. */
    public static MetadataImage removedFrom(MetadataImage image) {
        Map<String, Map<String, String>> configs = new TreeMap<>();
        image.mirrors().forEach((name, mirror) -> {
            Map<String, String> config = new TreeMap<>(mirror.sourceConfig());
            config.keySet().removeIf(SourceSecrets::isSecret);
            configs.put(name, config);
        });
        return image.withSourceConfigs(configs);
    }
}
