package io.minikafka.executable;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.NativeExecutable;
import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.StringTokenizer;

/**
 * The options of Java in {@code MINI_KAFKA_OPTS}, as far as an executable has them. GraalVM would take such options from anywhere in
 * the command line, also from the words of a job's program, so that is turned off.
 */
final class UserOptions {
    private static final String OWN = "MINI_KAFKA_OPTS";
    private static final String OF_ALL_JAVA = "JAVA_TOOL_OPTIONS";
    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    private static final long SMALLEST_BYTES = 16L << 20;
    private static final long LARGEST_BYTES = 1L << 40;

    /** The beginnings of the options that bring the user's code, open the process to tools, or change security settings that the build has fixed. */
    private static final List<String> NEEDING_JAVA = List.of(
            "-javaagent:",
            "-agentlib:",
            "-agentpath:",
            "-cp",
            "-classpath",
            "--class-path",
            "-Xbootclasspath",
            "-Djava.security.properties",
            "-Djdk.tls.",
            "-Dcom.sun.net.ssl.",
            "-Dcom.sun.management.jmxremote");

    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<String> ignored = new ArrayList<>();
    private OptionalLong heapBytes = OptionalLong.empty();
    private OptionalInt heapPercent = OptionalInt.empty();
    private OptionalLong directBytes = OptionalLong.empty();

    private UserOptions() {}

    /**
     * As in Java, the last of two equal options counts. Of {@code JAVA_TOOL_OPTIONS}, only the properties do: its agents and its
     * tuning are meant for each Java on the machine.
     *
     * @throws ConfigException if an option has a wrong value, or works only on Java
     */
    static UserOptions of(Map<String, String> environment) {
        UserOptions options = new UserOptions();
        for (String variable : List.of(OF_ALL_JAVA, OWN)) {
            for (StringTokenizer words = new StringTokenizer(environment.getOrDefault(variable, ""));
                    words.hasMoreTokens(); ) {
                String option = words.nextToken();
                if (variable.equals(OWN) || option.startsWith("-D")) {
                    options.add(variable, option);
                }
            }
        }
        String trustStore = options.properties.getOrDefault(TRUST_STORE, "NONE");
        if (!trustStore.equals("NONE") && !(new File(trustStore).isFile() && new File(trustStore).canRead())) {
            // GraalVM would throw an Error at the first connection.
            throw new ConfigException("-D" + TRUST_STORE + " is " + trustStore
                    + "; allowed: a PKCS12 or JKS file that this user can read");
        }
        return options;
    }

    private void add(String variable, String option) {
        int equals = option.indexOf('=');
        String name = equals < 0 ? option : option.substring(0, equals);
        String value = equals < 0 ? "" : option.substring(equals + 1);
        if (NEEDING_JAVA.stream().anyMatch(option::startsWith)) {
            // Without the value, in which an agent may have a password.
            throw new ConfigException(variable + " has " + name
                    + ", which the native executable cannot do; remove it, or " + NativeExecutable.REMEDY);
        } else if (name.startsWith("-D") && name.length() > 2) {
            properties.put(name.substring(2), value);
        } else if (option.startsWith("-Xmx")) {
            heapBytes = OptionalLong.of(bytes(option, option.substring("-Xmx".length())));
        } else {
            switch (name) {
                case "-XX:MaxHeapSize" -> heapBytes = OptionalLong.of(bytes(option, value));
                case "-XX:MaxDirectMemorySize" -> directBytes = OptionalLong.of(bytes(option, value));
                case "-XX:MaxRAMPercentage" -> heapPercent = OptionalInt.of(percent(option, value));
                default -> ignored.add(name);
            }
        }
    }

    private static long bytes(String option, String size) {
        String lower = size.toLowerCase(Locale.ROOT);
        if (lower.matches("\\d{1,13}[kmgt]?")) {
            int unit = "kmgt".indexOf(lower.charAt(lower.length() - 1)) + 1;
            long count = Long.parseLong(unit == 0 ? lower : lower.substring(0, lower.length() - 1));
            if (count <= LARGEST_BYTES >> (10 * unit) && count << (10 * unit) >= SMALLEST_BYTES) {
                return count << (10 * unit);
            }
        }
        throw new ConfigException(OWN + " has " + option + "; allowed: a size from 16m to 1t, such as 512m or 2g");
    }

    private static int percent(String option, String number) {
        if (number.matches("[1-9]\\d?(\\.\\d*)?|100(\\.0*)?")) {
            return (int) Double.parseDouble(number);
        }
        throw new ConfigException(OWN + " has " + option + "; allowed: a number from 1 to 100");
    }

    Map<String, String> properties() {
        return properties;
    }

    OptionalLong heapBytes() {
        return heapBytes;
    }

    /** The heap's share of the memory. It counts only without {@link #heapBytes}. */
    OptionalInt heapPercent() {
        return heapPercent;
    }

    OptionalLong directBytes() {
        return directBytes;
    }

    /** Names the options that have no effect. They tune Java's compiler or collector, for example. */
    Optional<String> warning() {
        return ignored.isEmpty()
                ? Optional.empty()
                : Optional.of("the native executable ignores " + String.join(" ", ignored) + " in " + OWN
                        + "; it takes -Xmx, -XX:MaxRAMPercentage, -XX:MaxDirectMemorySize and -D");
    }
}
