package io.minikafka.doubles;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The native executable, which takes the place of Java in the suite {@code native}. That suite runs the tests with the tag {@code
 * black-box}, except for those with the tag {@code java-only}.
 */
public final class Executable {
    /** An option of Java that keeps a program on Java also in that suite. */
    public static final String ON_JAVA = "-Dminikafka.onJava";

    private static final String COMMAND_LINE = "io.minikafka.cli.Main";
    private static final String BUILT_BROKER = "mini-kafka-broker/target/mini-kafka-broker.jar";

    private Executable() {}

    /** The file; empty in all other suites. */
    public static Optional<Path> file() {
        return Optional.ofNullable(System.getProperty("minikafka.executable")).map(Path::of);
    }

    /** The words that run the executable where it finds no Java. The process becomes the executable, and so gets its signals. */
    public static List<String> command() {
        return List.of(
                System.getProperty("minikafka.withoutJava"),
                file().orElseThrow().toString());
    }

    /**
     * Translates a command that runs the broker or the command line of this build on Java. Other commands stay as they are, and so
     * do all in other suites. The words before {@code java} remain, and of its options those that the executable has.
     */
    public static List<String> inPlaceOfJava(List<String> command) {
        int java = indexOf(command, ".*/bin/java");
        int main = indexOf(command, BrokerProcess.MAIN + "|" + COMMAND_LINE + "|.*" + BUILT_BROKER);
        if (file().isEmpty() || java < 0 || main < 0 || command.contains(ON_JAVA)) {
            return command;
        }
        List<String> words = new ArrayList<>(command.subList(0, java));
        words.add("/usr/bin/env");
        words.add(command.subList(java, main).stream()
                .filter(option -> option.matches("(-D|-Xmx|-XX:MaxDirectMemorySize).*"))
                .collect(Collectors.joining(" ", "MINI_KAFKA_OPTS=", "")));
        words.addAll(command());
        if (!command.get(main).equals(COMMAND_LINE)) {
            words.add("broker");
        }
        words.addAll(command.subList(main + 1, command.size()));
        int ofLauncher = words.indexOf("--broker-class-path"); // the executable adds this option itself
        if (ofLauncher >= 0) {
            words.subList(ofLauncher, ofLauncher + 2).clear();
        }
        return words;
    }

    private static int indexOf(List<String> words, String pattern) {
        return words.stream()
                .filter(word -> word.matches(pattern))
                .findFirst()
                .map(words::indexOf)
                .orElse(-1);
    }
}
