package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.config.kafka.Synonyms;
import io.minikafka.broker.tool.ExitStatus;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.text.StandardStreams;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The command {@code restore}. */
public final class RestoreCommand {
    public static final String COMMAND = "restore";
    public static final String INTERRUPTED = COMMAND + ": interrupted; the same command continues where it stopped";

    private static final String USAGE = """
            Usage: mini-kafka broker restore --take-over [--at TIME] [--if-empty] OPTION...
                   mini-kafka broker restore --copy [--at TIME] [--topics PATTERN] [--if-empty] OPTION...
                   mini-kafka broker restore --partition TOPIC-NUMBER [--accept-loss] OPTION...
            Restores a stopped broker from its bucket. Give --set bucket.url=URL, and the broker's other options if you
            have them. The broker id is 1 by default. After an interruption, repeat the command; it continues where it stopped.
            The saved settings that govern deletion apply again. After --copy or --at, nothing expires until you allow it.

              --take-over          Fills an empty data directory, which then owns the bucket. Earlier brokers can no longer
                                   write to it. To restore a cluster, run this for one broker, and start the others empty.
              --copy               Fills an empty data directory, and only reads the bucket. Start the copy without bucket.url.
              --at TIME            Restores the newest restore point up to this time or age: 2026-03-01T11:58:00Z, 30m.
              --topics PATTERN     Copies only these topics and the internal ones, as in 'orders*,payments'.
              --if-empty           Does nothing, and succeeds, if the directory has data or the bucket has no restore point.
              --accept-incomplete  Also accepts a restore point in which some partitions have an earlier state, and
                                   one that has lost objects. It restores all the rest, and lists the lost offsets.
              --partition NAME     Restores one partition whose log has lost all its records.
              --accept-loss        Gives up the records of that partition instead. On a terminal it asks, unless --yes is given.
              --max-wait SECONDS   How long a failing request to the store is repeated. Default: 600.
              --dry-run            Shows what would be restored, checks that its objects exist, and changes nothing.""";

    private RestoreCommand() {}

    /** Returns the exit status. */
    public static int run(String[] args, PrintStream out, PrintStream err) {
        boolean hasPerson = StandardStreams.isTerminal(0) && StandardStreams.isTerminal(2);
        return run(args, new Terminal(out, err, hasPerson ? Optional.of(System.in) : Optional.empty()));
    }

    static int run(String[] args, Terminal terminal) {
        List<String> words = List.of(args);
        if (words.isEmpty() || words.contains("--help") || words.contains("-h")) {
            (words.isEmpty() ? terminal.err() : terminal.out()).println(USAGE);
            return words.isEmpty() ? ExitStatus.USAGE : 0;
        }
        try {
            RestoreOptions options = RestoreOptions.parse(words);
            CommandLineOptions parsed = parseWithId(options.brokerOptions());
            if (parsed.answer().isPresent()) {
                terminal.out().println(parsed.answer().get());
                return 0;
            }
            restore(options, parsed.config(), terminal);
            return 0;
        } catch (ConfigException e) {
            e.getMessage().lines().forEach(line -> terminal.err().println(COMMAND + ": " + line));
            return ExitStatus.USAGE;
        } catch (IOException | BrokerException e) {
            terminal.err().println(COMMAND + ": " + (e instanceof FileSystemException ? e : e.getMessage()));
            return ExitStatus.FAILED;
        }
    }

    /** A backup does not depend on the ids of its brokers, so any id will do. */
    static CommandLineOptions parseWithId(List<String> words) {
        String[] withId =
                Stream.concat(Stream.of("--set", "broker.id=1"), words.stream()).toArray(String[]::new);
        CommandLineOptions given;
        try {
            given = CommandLineOptions.parse(words.toArray(new String[0]));
        } catch (ConfigException e) {
            CommandLineOptions.parse(withId); // names the same mistakes, but not the missing id
            throw e;
        }
        return Synonyms.namesOf("broker.id").stream().anyMatch(given.properties()::containsKey)
                ? given
                : CommandLineOptions.parse(withId);
    }

    private static void restore(RestoreOptions options, BrokerConfig config, Terminal terminal) throws IOException {
        BucketConfig settings = config.bucket()
                .orElseThrow(
                        () -> new ConfigException(
                                "bucket.url is not set; name the bucket with --set bucket.url=s3://BUCKET/PREFIX or file:///DIRECTORY"));
        try (Source source = Source.open(settings, options.maxWait(), terminal)) {
            if (options.partition().isPresent()) {
                new PartitionRestore(options.partition().get(), options, config, source, terminal).run();
            } else {
                new DirectoryRestore(options, config, source, terminal).run();
            }
        }
    }
}
