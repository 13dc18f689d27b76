package io.minikafka.cli.mirror;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.CopiedGroup;
import io.minikafka.common.mirror.CreatedMirror;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.NewMirror;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mirror create}. */
@Command(
        name = "create",
        description =
                "Begins to copy topics and the offsets of their groups, and shows the progress until the copy has caught up."
                        + " The topics are read-only until the mirror is promoted.")
public final class MirrorCreate extends ClientCommand {
    private static final String TIMES = "an age such as 2h or 7d, or a time such as 2026-01-31T12:00";

    @Mixin
    private SourceOptions source;

    @Parameters(paramLabel = "NAME", description = "The name of the new mirror.")
    private String name;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "HOST:PORT",
            description = "A broker of the source, or several separated by commas.")
    private String from;

    @Option(
            names = "--topics",
            paramLabel = "REGEX",
            description = "Copies the topics whose whole name matches. Default: all but internal ones.")
    private String topics = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Leaves out older records, except in compacted topics: " + TIMES + ".")
    private String since;

    @Option(names = "--schemas-from", paramLabel = "URL", description = "Also copies the schemas of this registry.")
    private String schemasFrom = "";

    @Option(names = "--acls", description = "Also copies ACLs.")
    private boolean acls;

    @Option(names = "--no-wait", description = MirrorCommand.NO_WAIT)
    private boolean noWait;

    @Override
    public Integer call() {
        if (!Stream.of(from.split(",")).allMatch(address -> address.trim().matches("[^/]+:\\d+"))) {
            throw CliException.usage("--from is '" + from + "'", "allowed: HOST:PORT, or several separated by commas");
        }
        if (topics.startsWith("*") || topics.matches("[^{]*,.*")) {
            throw CliException.usage(
                    "--topics is '" + topics + "'",
                    "allowed: a regular expression, such as 'orders|bills' or 'shop.*'");
        }
        NewMirror wanted = new NewMirror(name, from)
                .withTopicPattern(topics)
                .withSinceMs(since == null ? -1 : sinceMs())
                .withBytesPerSecond(source.bytesPerSecond().orElse(0L))
                .withSourceConfig(source.config().orElse(Map.of()))
                .withSchemasFrom(schemasFrom)
                .withAcls(acls);
        try (Mirrors mirrors = new Mirrors(streams, common, "create")) {
            CreatedMirror created = create(mirrors, wanted);
            int found = created.topics.size();
            if (found == 0 && created.skippedTopics.isEmpty()) {
                suggestExpression(mirrors);
            }
            boolean waits = !noWait && found > 0;
            if (!waits || !common.json()) {
                mirrors.report(name, "was created: it copies " + Amount.count(found, "topic") + " from " + from);
            }
            if (waits) {
                awaitCopy(mirrors, new CatchUp(found, System::nanoTime), created.skippedTopics.isEmpty());
            } else if (!created.skippedTopics.isEmpty()) {
                throw lacksTopics();
            }
        }
        return ExitCode.OK;
    }

    /** The broker goes on with a request after the client has stopped waiting for it. */
    private CreatedMirror create(Mirrors mirrors, NewMirror wanted) {
        try {
            return mirrors.create(wanted);
        } catch (CliException e) {
            if (e.hasCode(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NETWORK_EXCEPTION)) {
                String next = "the mirror may have been created even so; mini-kafka mirror describe " + name
                        + " shows whether it exists";
                throw e.withNext(next);
            }
            throw e;
        }
    }

    /** In a shell, a star stands for any text. In a regular expression, it only repeats the character before it. */
    private void suggestExpression(Mirrors mirrors) {
        String meant = topics.replaceAll("(?<=[\\w-])\\*", ".*");
        if (!meant.equals(topics) && !topics.contains("\\")) {
            mirrors.note("--topics takes a regular expression, so you may mean '" + meant + "'; to use that, run"
                    + " mini-kafka mirror delete " + name + ", and create the mirror again");
        }
    }

    private long sinceMs() {
        CliException wrong = CliException.usage("--since is '" + since + "'", "allowed: " + TIMES);
        StartPlace place;
        try {
            place = StartPlace.parse("--since", since);
        } catch (CliException e) { // its message allows offsets, too
            throw wrong;
        }
        if (place.kind() != StartPlace.Kind.TIME) {
            throw wrong;
        }
        return place.number();
    }

    private void awaitCopy(Mirrors mirrors, CatchUp catchUp, boolean skipsNone) {
        MirrorDescription last =
                Mirrors.require(MirrorState.RUNNING, name, mirrors.await(name, "mirror", catchUp::isOver));
        if (!skipsNone || !catchUp.hasAllTopics(last)) {
            throw lacksTopics();
        }
        if (!CatchUp.hasGroups(last)
                || last.groups.stream().anyMatch(group -> group.state == CopiedGroup.State.NOT_COPIED)) {
            mirrors.note("the records are here, but not the offsets of all groups; mini-kafka mirror describe " + name
                    + " says why");
        }
        mirrors.report(
                name, "has caught up, and goes on; mini-kafka mirror promote " + name + " makes its topics writable");
    }

    private CliException lacksTopics() {
        String next = "mini-kafka mirror describe " + name + " says why";
        return CliException.failed("mirror " + name + " runs, but does not copy all topics", next);
    }
}
