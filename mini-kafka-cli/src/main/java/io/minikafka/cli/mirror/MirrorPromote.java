package io.minikafka.cli.mirror;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorChange.Action;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mirror promote}. The brokers decide whether something would stay behind; this command only stops waiting for that. */
@Command(
        name = "promote",
        description = "Waits until everything is copied, and then makes the topics writable. Fails if there is an "
                + "obstacle that you have to resolve. Stop the producers and consumers at the source first.")
public final class MirrorPromote extends ClientCommand {
    private final Set<String> noted = new HashSet<>();

    @Option(
            names = "--force",
            description = "Fails over without waiting for the source, and lists what was not copied. Asks for "
                    + "confirmation. Cannot be undone.")
    private boolean force;

    @Mixin
    private Confirmation consent;

    @Option(names = "--no-wait", description = MirrorCommand.NO_WAIT)
    private boolean noWait;

    @Parameters(paramLabel = "MIRROR", description = MirrorCommand.NAME)
    private String name;

    @Override
    public Integer call() {
        try (Mirrors mirrors = new Mirrors(streams, common, "promote")) {
            MirrorDescription before = mirrors.get(name); // afterwards nobody knows the lags and the last contact
            if (force && !common.json()) {
                MirrorText.printWithoutObstacles(before, streams.out());
                streams.out().flush();
            } else {
                note(mirrors, MirrorText.warningsWithoutObstacles(before));
            }
            if (consent.isDryRun()) {
                preview(mirrors, before);
                return ExitCode.OK;
            }
            if (force && !before.state.hasEnded()) {
                note(mirrors, before.missing);
                consent.ask(streams, "Leave this behind, and promote mirror " + name + " for good?");
            }
            note(mirrors, mirrors.alter(name, new MirrorChange(Action.PROMOTE).withForce(force)));
            if (noWait) {
                mirrors.report(name, "is being promoted; mini-kafka mirror describe " + name + " shows how far it is");
            } else {
                reportEnd(mirrors, before, await(mirrors, before.state));
            }
        }
        return ExitCode.OK;
    }

    /** Fails if the promotion would, as far as the mirror knows. */
    private void preview(Mirrors mirrors, MirrorDescription mirror) {
        if (mirror.state == MirrorState.PAUSED) {
            mirrors.note("a paused mirror does not examine its source, so more may stay behind than it knows of;"
                    + " to find out, run mini-kafka mirror resume " + name);
        } else if (!mirror.state.hasEnded() && mirror.groupCount < 0) {
            mirrors.note("it is not known whether the mirror has examined its source yet, so more may stay behind");
        }
        if (mirror.state.hasEnded()) {
            mirrors.report(name, "has ended already; nothing was changed");
        } else if (force) {
            note(mirrors, mirror.missing);
            mirrors.report(name, "would be promoted at once, and leave this behind; nothing was changed");
        } else if (mirror.state != MirrorState.PAUSED && !mirror.lastError.isEmpty()) {
            note(mirrors, mirror.obstacles);
            throw CliException.failed(
                    "mirror " + name + " would not be promoted, because it cannot examine its source: "
                            + mirror.lastError,
                    "try again when the source is available, or fail over without it with --force");
        } else if (mirror.obstacles.isEmpty()) {
            Optional.of(MirrorText.error(mirror))
                    .filter(error -> !error.isEmpty())
                    .ifPresent(mirrors::note);
            mirrors.report(
                    name,
                    "is " + MirrorText.status(mirror) + ", and would be promoted as soon as nothing would stay behind;"
                            + " nothing was changed");
        } else {
            throw refusal(mirrors, mirror, "would not be promoted");
        }
    }

    private MirrorDescription await(Mirrors mirrors, MirrorState before) {
        List<MirrorState> underWay = List.of(MirrorState.PROMOTING, MirrorState.SEALING);
        Optional<MirrorDescription> found =
                mirrors.await(name, "promotion", now -> !underWay.contains(now.state) || needsHelp(now));
        if (found.filter(MirrorPromote::needsHelp).isEmpty()) {
            return Mirrors.require(MirrorState.PROMOTED, name, found);
        }
        // Otherwise it would end unattended, as soon as somebody has removed the last obstacle.
        mirrors.alter(name, new MirrorChange(before == MirrorState.PAUSED ? Action.PAUSE : Action.RESUME));
        throw refusal(mirrors, found.get(), "is not promoted");
    }

    private CliException refusal(Mirrors mirrors, MirrorDescription mirror, String predicate) {
        note(mirrors, mirror.obstacles);
        return CliException.failed(
                "mirror " + name + " " + predicate + ", because something would stay behind",
                "resolve what is listed above and promote it again, or accept it with --force");
    }

    private static boolean needsHelp(MirrorDescription mirror) {
        return mirror.state == MirrorState.PROMOTING && mirror.obstacles.contains(mirror.waitingFor);
    }

    private void reportEnd(Mirrors mirrors, MirrorDescription before, MirrorDescription after) {
        note(mirrors, after.missing);
        mirrors.report(name, "is promoted: its topics can be written; point producers and consumers here");
        if (after.resetsProducers) {
            mirrors.note(
                    "each partition with producer ids ends one offset later than at the source: an empty batch there"
                            + " keeps those ids apart from the ones that this cluster has given out");
        }
        MirrorText.latelyWritten(before).ifPresent(mirrors::note);
    }

    /** Says each sentence once. */
    private void note(Mirrors mirrors, List<String> sentences) {
        sentences.stream().filter(noted::add).forEach(mirrors::note);
    }
}
