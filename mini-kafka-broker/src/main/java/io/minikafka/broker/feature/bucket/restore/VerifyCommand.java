package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.feature.bucket.restore.RestoreOptions.Flag;
import io.minikafka.broker.tool.ExitStatus;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.text.StandardStreams;
import java.io.File;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The command {@code bucket verify}. */
public final class VerifyCommand {
    public static final String COMMAND = "verify-bucket";
    public static final String INTERRUPTED = "bucket verify: interrupted, so the backup is not verified; run it again";

    private static final String NAME = "bucket verify";
    private static final String USAGE = """
            Usage: mini-kafka bucket verify [URL] [--at TIME] [--topics PATTERN] [OPTION...]

            Proves that the backup can be restored. It downloads everything that a restore needs, with the old records of
            tiered topics, and checks each object and each batch. It needs no broker and no disk space, and only reads the bucket.

              URL                  s3://BUCKET/PREFIX or file:///DIRECTORY. Without it, the setting bucket.url applies.
              --at TIME            Verifies the newest restore point up to this time or age: 2026-03-01T11:58:00Z, 30m.
              --topics PATTERN     Verifies only these topics and the internal ones, as in 'orders*,payments'.
              --max-wait SECONDS   How long a failing request to the store is repeated. Default: 600.
              OPTION               An option of the broker, such as --config FILE or --set bucket.endpoint=ADDRESS.

            The exit code is 0 if the backup is whole, 1 if it is not or cannot be read, and 2 for wrong options.""";

    private VerifyCommand() {}

    /** Returns the exit status. */
    public static int run(String[] args, PrintStream out, PrintStream err) {
        List<String> words = List.of(args);
        if (words.contains("--help") || words.contains("-h")) {
            out.println(USAGE);
            return 0;
        }
        Terminal terminal =
                new Terminal(out, err, StandardStreams.isTerminal(2) ? Optional.of(System.in) : Optional.empty());
        try {
            RestoreOptions options = asCopy(words);
            CommandLineOptions parsed = RestoreCommand.parseWithId(options.brokerOptions());
            if (parsed.answer().isPresent()) {
                out.println(parsed.answer().get());
                return 0;
            }
            BucketConfig settings = BucketConfig.of(parsed.properties())
                    .orElseThrow(
                            () -> new ConfigException(
                                    "name the bucket as s3://BUCKET/PREFIX or file:///DIRECTORY, or give the broker's settings with --config FILE"));
            try (Source source = Source.open(settings, options.maxWait(), terminal)) {
                return TrialRestore.run(source, options, terminal) ? 0 : ExitStatus.FAILED;
            }
        } catch (ConfigException e) {
            e.getMessage().lines().forEach(line -> err.println(NAME + ": " + line));
            return ExitStatus.USAGE;
        } catch (BrokerException e) {
            err.println(NAME + ": " + e.getMessage());
            return ExitStatus.FAILED;
        }
    }

    /** A verification reads what a copy would, and goes on after a loss so that it can name them all. */
    private static RestoreOptions asCopy(List<String> words) {
        if (!words.isEmpty() && new File(words.get(0)).isDirectory()) {
            throw new ConfigException(words.get(0) + " is a directory; give its URL: "
                    + Path.of(words.get(0)).toAbsolutePath().normalize().toUri());
        }
        List<String> all = new ArrayList<>(List.of(Flag.COPY.toString(), Flag.ACCEPT_INCOMPLETE.toString()));
        for (String word : words) {
            if (word.startsWith("--partition")
                    || Stream.of(Flag.values()).map(Flag::toString).anyMatch(word::equals)) {
                throw new ConfigException(word + " is an option of mini-kafka broker restore; see --help");
            }
            if (word.matches("(-b|--bootstrap-server|--context|--command-config)(=.*)?")) {
                throw new ConfigException(word + " is not an option, because this command asks no broker; give the"
                        + " bucket's URL, which mini-kafka bucket describe shows");
            }
            all.addAll(word.matches("\\w{2,}:/.*") ? List.of("--set", "bucket.url=" + word) : List.of(word));
        }
        return RestoreOptions.parse(all);
    }
}
