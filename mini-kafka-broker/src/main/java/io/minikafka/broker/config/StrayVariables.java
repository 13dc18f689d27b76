package io.minikafka.broker.config;

import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.config.kafka.GivenListeners;
import io.minikafka.broker.config.kafka.Variables;
import io.minikafka.broker.topic.config.ConfigSource;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Guards a broker that is started with {@code --config} outside the image. There a {@code KAFKA_*} variable may be meant for
 * another broker or for a client, since shells, CI jobs and {@code .env} files are shared.
 */
final class StrayVariables {
    private static final String RETENTION_MS = "log.retention.ms";
    private static final String RETENTION_BYTES = "log.retention.bytes";
    private static final String CLEANUP_POLICY = "log.cleanup.policy";
    private static final String DATA_DIR = BrokerConfig.DATA_DIR.name();

    /** The settings that decide which data a broker keeps, and where. */
    private static final List<String> GUARDED = List.of(
            RETENTION_MS,
            RETENTION_BYTES,
            "log.cleaner.delete.retention.ms",
            "offsets.retention.minutes",
            CLEANUP_POLICY,
            DATA_DIR);

    private StrayVariables() {}

    /** Whether a Kafka client takes the value, and a broker with these settings has no use for it. */
    static boolean isOfClient(Value value, Map<String, String> settings) {
        String text = value.text().strip();
        return switch (value.name()) {
            case "sasl.jaas.config" -> true;
            case "compression.type" -> text.equalsIgnoreCase("none");
            case "listeners", "advertised.listeners" -> text.matches("[\\w.-]+:\\d+(\\s*,\\s*[\\w.-]+:\\d+)*");
            case "ssl.client.auth", "ssl.principal.mapping.rules" -> false;
            default -> value.name().startsWith("ssl.") && !hasTls(settings);
        };
    }

    static boolean hasTls(Map<String, String> settings) {
        return !settings.getOrDefault("tls", "off").strip().equals("off")
                || !GivenListeners.of(settings).withTls().isEmpty();
    }

    /** A line for each guarded setting that a {@code KAFKA_*} variable would change from what the files say. */
    static List<String> contradictions(GivenSettings files, GivenSettings all) {
        List<String> lines = new ArrayList<>();
        for (String setting : GUARDED) {
            all.get(setting)
                    .filter(value -> value.isFrom(Variables.KAFKA))
                    .ifPresent(variable -> contradicted(setting, variable, files, all)
                            .ifPresent(file -> lines.add(variable.origin() + "=" + variable.text() + " contradicts "
                                    + file.shown() + "; make them agree, or start with --ignore-environment")));
        }
        return lines;
    }

    /**
     * A limit of bytes also contradicts a file that keeps records for ever, and so has no such limit. Compaction contradicts a file that
     * only says how long or how much to keep.
     */
    private static Optional<Value> contradicted(
            String setting, Value variable, GivenSettings files, GivenSettings all) {
        String meant = meaning(setting, variable);
        if (setting.equals(RETENTION_BYTES) && files.get(setting).isEmpty() && !meant.equals("-1")) {
            return files.get(RETENTION_MS)
                    .filter(file -> meaning(RETENTION_MS, file).equals("-1")
                            && all.get(RETENTION_MS).equals(Optional.of(file)));
        }
        return files.get(setting)
                .or(() -> setting.equals(CLEANUP_POLICY) && meant.contains("compact")
                        ? files.get(RETENTION_MS).or(() -> files.get(RETENTION_BYTES))
                        : Optional.empty())
                .or(() -> variable.isFrom(Variables.BITNAMI) ? defaultOf(setting) : Optional.empty())
                .filter(file -> !meaning(setting, file).equals(meant));
    }

    /** Earlier releases ignored Bitnami's variables, so a broker may have kept its records by a default so far. */
    private static Optional<Value> defaultOf(String setting) {
        return BrokerConfig.KEYS.stream()
                .filter(key -> key.name().equals(setting) && !key.defaultText().isEmpty())
                .map(key -> new Value(setting, key.defaultText(), ConfigSource.DEFAULT, "the defaults of --config"))
                .findFirst();
    }

    /** The same text for all ways to write one value. A value that is not valid stays as it is. */
    private static String meaning(String setting, Value value) {
        String text = value.meaning().orElse(value.text());
        if (!setting.equals(DATA_DIR)) {
            return Arrays.stream(text.replaceFirst("^-\\d+$", "-1").split(",", -1))
                    .map(String::strip)
                    .sorted()
                    .collect(Collectors.joining(","));
        }
        try {
            return new File(text).getCanonicalPath();
        } catch (IOException e) {
            return text;
        }
    }
}
