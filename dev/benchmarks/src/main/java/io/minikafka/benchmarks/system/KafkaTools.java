package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs Apache Kafka's two tools for performance tests, each time in a new process, as their scripts do. */
public final class KafkaTools {
    private static final Pattern SENT = Pattern.compile("(?m)^(\\d+) records sent, ([\\d.]+) records/sec.*99\\.9th");

    /** The columns {@code data.consumed.in.nMsg} and {@code fetch.nMsg.sec}, the fifth and the tenth. */
    private static final Pattern READ = Pattern.compile("(?m)^(?:[^,\\n]+, ){4}(\\d+), (?:[^,\\n]+, ){4}([\\d.]+)$");

    private final String address;
    private final Path log;

    /** The file gets the output of the latest tool. */
    public KafkaTools(String address, Path log) {
        this.address = address;
        this.log = log;
    }

    /** Writes records of 100 bytes with {@code acks=all}. Returns the records a second, as the tool reports them. */
    public double produce(String topic, int records) throws IOException, InterruptedException {
        List<String> options = List.of("--record-size", "100", "--throughput", "-1", "--command-property", "acks=all");
        return rate(SENT, run("ProducerPerformance", topic, records, options), records);
    }

    /** Reads records in a new group. Returns the records a second, without the time to join the group. */
    public double consume(String topic, int records) throws IOException, InterruptedException {
        return rate(READ, run("ConsumerPerformance", topic, records, List.of()), records);
    }

    private String run(String tool, String topic, int records, List<String> options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Home.java(), "-Xmx512M", "-Duser.language=en"));
        command.addAll(Kafka.SCRIPT_OPTIONS);
        command.addAll(List.of("-cp", Home.classPath(), "org.apache.kafka.tools." + tool));
        command.addAll(List.of("--bootstrap-server", address, "--topic", topic));
        command.addAll(List.of("--num-records", Integer.toString(records)));
        command.addAll(options);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (process.waitFor() != 0) {
            throw new IllegalStateException(tool + " ended with " + process.exitValue() + "; see " + log);
        }
        return Files.readString(log);
    }

    /** The tools also end with 0 if records were refused, or never came. */
    private double rate(Pattern summary, String output, int records) {
        Matcher found = summary.matcher(output);
        if (!found.find() || Long.parseLong(found.group(1)) != records) {
            throw new IllegalStateException("Kafka's tool does not report " + records + " records; see " + log);
        }
        return Double.parseDouble(found.group(2));
    }
}
