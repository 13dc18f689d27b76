package io.minikafka.cli.mirror;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorChange.Action;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code mirror} commands but {@code create} and {@code promote}. */
@Command(
        name = "mirror",
        addMethodSubcommands = false,
        description = "Copies topics from a running Kafka, with the same offsets. For the steps of a"
                + " migration, see docs/operate/migrate.md.",
        footer = {
            "Example:",
            "  mini-kafka mirror create move --from kafka-1:9092",
            "  mini-kafka mirror describe move",
            "  mini-kafka mirror verify move",
            "  mini-kafka mirror promote move"
        })
public record MirrorCommand(Streams streams) {
    static final String NO_WAIT = "Returns without waiting. The brokers continue the work, as they do after Ctrl-C.";
    static final String NAME = "The name of the mirror.";

    @Command(name = "list", description = "Lists mirrors with their states and lags.")
    void list(
            @Mixin CommonOptions common,
            @Option(names = "--names", description = "Prints only the names.") boolean namesOnly) {
        try (Mirrors mirrors = new Mirrors(streams, common, "list")) {
            List<MirrorDescription> all = mirrors.all();
            if (namesOnly) {
                all.forEach(mirror -> streams.say(mirror.name));
            } else if (common.json()) {
                all.forEach(streams.out()::json);
            } else if (all.isEmpty()) {
                streams.out().line("no mirrors yet; mini-kafka mirror create NAME --from HOST:PORT creates one");
            } else {
                MirrorText.table(all, streams.out().isTerminal()).printTo(streams.out());
            }
        }
    }

    @Command(
            name = "describe",
            description = "Shows a mirror: state, lag and last error of each topic, its offsets here and at the source,"
                    + " and which groups and queues are copied.")
    void describe(
            @Mixin CommonOptions common,
            @Option(
                            names = "--offsets",
                            description = "Prints the offsets, groups and queues even if the output is not a terminal.")
                    boolean offsets,
            @Parameters(paramLabel = "MIRROR", description = NAME) String name) {
        try (Mirrors mirrors = new Mirrors(streams, common, "describe")) {
            MirrorDescription mirror = mirrors.get(name);
            if (common.json()) {
                streams.out().json(mirror);
            } else {
                MirrorText.print(mirror, streams.out());
                if (offsets || streams.out().isTerminal()) {
                    CopyText.print(mirror, streams.out());
                }
            }
        }
    }

    @Command(
            name = "verify",
            description = "Compares the copied batches and their checksums with those of the source, and reports what "
                    + "it could not compare. Fails if they differ, or if a topic is not copied.")
    void verify(
            @Mixin CommonOptions common,
            @Option(
                            names = "--assume-compacted",
                            description = "If only one side has a record of a compacted topic, assumes that compaction"
                                    + " removed it from the other. This can hide a lost record.")
                    boolean assumesCompaction,
            @Parameters(index = "0", paramLabel = "MIRROR", description = NAME) String name,
            @Parameters(
                            index = "1..*",
                            paramLabel = "TOPIC",
                            description = "The topics to verify. Default: all topics that the mirror should copy.")
                    List<String> topics) {
        new MirrorVerify(streams, common, name, assumesCompaction).run(topics == null ? List.of() : topics);
    }

    @Command(name = "pause", description = "Pauses copying, and cancels a pending promotion.")
    void pause(@Mixin CommonOptions common, @Parameters(paramLabel = "MIRROR", description = NAME) String name) {
        try (Mirrors mirrors = new Mirrors(streams, common, "pause")) {
            mirrors.alter(name, new MirrorChange(Action.PAUSE));
            mirrors.report(name, "is paused; its topics stay read-only");
        }
    }

    @Command(
            name = "resume",
            description =
                    "Resumes copying, and cancels a pending promotion. Its options can also change a running mirror.")
    void resume(
            @Mixin CommonOptions common,
            @Mixin SourceOptions source,
            @Parameters(paramLabel = "MIRROR", description = NAME) String name) {
        MirrorChange change = new MirrorChange(Action.RESUME);
        change = source.bytesPerSecond().map(change::withBytesPerSecond).orElse(change);
        change = source.config().map(change::withSourceConfig).orElse(change);
        try (Mirrors mirrors = new Mirrors(streams, common, "resume")) {
            mirrors.alter(name, change);
            mirrors.report(name, "is running");
        }
    }

    @Command(
            name = "delete",
            description = "Stops copying permanently, and removes the mirror. Its topics remain and become writable.")
    void delete(
            @Mixin CommonOptions common,
            @Mixin Confirmation consent,
            @Parameters(paramLabel = "MIRROR", description = NAME) String name) {
        try (Mirrors mirrors = new Mirrors(streams, common, "delete")) {
            MirrorDescription mirror = mirrors.get(name);
            if (!common.json()) {
                MirrorText.table(List.of(mirror), streams.out().isTerminal()).printTo(streams.out());
            }
            List<String> expected = mirror.state.hasEnded() || common.json() ? List.of() : mirror.missing;
            expected.forEach(streams::say);
            if (!consent.isDryRun()) {
                consent.ask(streams, "Stop copying for good, and delete mirror " + name + "?");
                mirrors.alter(name, new MirrorChange(Action.DELETE)).stream()
                        .filter(sentence -> !expected.contains(sentence))
                        .forEach(mirrors::note);
                mirrors.await(name, "deletion", now -> now.state != MirrorState.SEALING);
            }
            if (common.json()) {
                streams.out()
                        .json(JsonObject.EMPTY
                                .with("name", name)
                                .with("deleted", !consent.isDryRun())
                                .with("dryRun", consent.isDryRun()));
            } else {
                mirrors.report(
                        name,
                        consent.isDryRun() ? "would be deleted; nothing was changed" : "was deleted; its topics stay");
            }
        }
    }
}
