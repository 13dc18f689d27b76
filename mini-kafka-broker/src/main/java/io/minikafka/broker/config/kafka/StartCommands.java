package io.minikafka.broker.config.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Other images run commands of the user to find ids, addresses and options. The broker runs none, so it refuses them. */
public final class StartCommands {
    private static final String SETTINGS = "variables for the settings that it makes";

    /** Each variable, with what takes its place. */
    private static final Map<String, String> COMMANDS = Map.of(
            "BROKER_ID_COMMAND", "KAFKA_NODE_ID",
            "KAFKA_BROKER_ID_COMMAND", "KAFKA_NODE_ID",
            "KAFKA_NODE_ID_COMMAND", "KAFKA_NODE_ID",
            "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND", "KAFKA_CONTROLLER_QUORUM_VOTERS",
            "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS_COMMAND", "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS",
            "RACK_COMMAND", "KAFKA_BROKER_RACK",
            "CUSTOM_INIT_SCRIPT", SETTINGS,
            "KAFKA_EXTRA_FLAGS", SETTINGS,
            "KAFKA_OPTS_FILE", "KAFKA_OPTS");

    private StartCommands() {}

    /** A line for each command that would have changed the settings. */
    public static List<String> problems(Map<String, String> environment, Optional<Image> image) {
        Map<String, String> commands = new TreeMap<>(COMMANDS);
        boolean hasAddress =
                environment.containsKey("KAFKA_LISTENERS") || environment.containsKey("KAFKA_ADVERTISED_HOST_NAME");
        if (!hasAddress || isInserted("HOSTNAME_COMMAND", environment)) {
            commands.put("HOSTNAME_COMMAND", "KAFKA_ADVERTISED_LISTENERS with the host");
        }
        if (isInserted("PORT_COMMAND", environment)) {
            commands.put("PORT_COMMAND", "KAFKA_ADVERTISED_LISTENERS with the port");
        }
        List<String> problems = new ArrayList<>();
        commands.forEach((variable, replacement) -> {
            if (!environment.getOrDefault(variable, "").isBlank()) {
                problems.add(variable + " is set, which the broker cannot obey; allowed in its place: " + replacement
                        + ". A value may contain ${env:NAME} and ${file:PATH}");
            }
        });
        image.stream()
                .flatMap(found -> found.list("/docker-entrypoint-initdb.d", "*.sh").stream())
                .forEach(script -> problems.add(
                        script + " is mounted, but the broker runs no scripts; allowed in its place: " + SETTINGS));
        return problems;
    }

    private static boolean isInserted(String command, Map<String, String> environment) {
        return environment.values().stream().anyMatch(value -> value.contains("_{" + command + "}"));
    }
}
