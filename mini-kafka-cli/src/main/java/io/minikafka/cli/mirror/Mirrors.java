package io.minikafka.cli.mirror;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.VerifyMirror;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.CreatedMirror;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** The mirrors of a cluster, for one command. Results go to standard output, warnings and progress to standard error. */
final class Mirrors implements AutoCloseable {
    private static final long POLL_NANOS = 250_000_000;
    private static final int SECONDS_BETWEEN_LINES = 5;

    private final Streams streams;
    private final CommonOptions common;
    private final String command;
    private final Session session;

    Mirrors(Streams streams, CommonOptions common, String command) {
        this.streams = streams;
        this.common = common;
        this.command = command;
        this.session = new Session(common);
    }

    List<MirrorDescription> all() {
        return session.get(session.admin().describeMirrors());
    }

    MirrorDescription get(String name) {
        return find(name).orElseThrow(() -> {
            List<String> names = all().stream().map(mirror -> mirror.name).toList();
            return CliException.noSuch("mirror", name, names, "mini-kafka mirror list shows all mirrors");
        });
    }

    CreatedMirror create(NewMirror mirror) {
        CreatedMirror created = answer(session.admin().createMirror(mirror));
        created.warnings.forEach(this::note);
        return created;
    }

    /** Returns what may be missing after a change that does not wait for the source. */
    List<String> alter(String name, MirrorChange change) {
        return answer(session.admin().alterMirror(get(name).name, change));
    }

    /** Omits the code of a failure at the source, because the user has given this command no config. */
    JsonObject verify(VerifyMirror.Request request) {
        try {
            return session.call(request).fields;
        } catch (CliException e) {
            if (e.getCause() instanceof BrokerException cause && cause.code() == ErrorCode.INVALID_CONFIG) {
                throw e.reworded(cause.getMessage(), "");
            }
            throw e;
        }
    }

    /** What is wrong at the source comes as INVALID_CONFIG, and names its own remedy. */
    private <T> T answer(CompletableFuture<T> future) {
        try {
            return session.get(future);
        } catch (CliException e) {
            if (e.hasCode(ErrorCode.INVALID_CONFIG)) {
                throw e.withNext("");
            }
            throw e;
        }
    }

    /** Prints a sentence about a mirror, or for a program its description. */
    void report(String name, String predicate) {
        if (common.json()) {
            streams.out().json(get(name));
        } else {
            streams.say("mirror " + name + " " + predicate);
        }
        streams.out().flush();
    }

    /**
     * Shows the progress until {@code done} holds. Empty if the mirror is gone.
     *
     * @param work what goes on after Ctrl-C
     */
    Optional<MirrorDescription> await(String name, String work, Predicate<MirrorDescription> done) {
        String next = "the " + work + " goes on, and mini-kafka mirror describe " + name + " shows how far it is";
        streams.interrupts().defer(); // the loop sees it
        Progress progress = new Progress(streams);
        String said = "";
        double nextLineSeconds = 1;
        long mostLag = 0;
        try {
            while (!streams.interrupts().happened()) {
                Optional<MirrorDescription> found = find(name);
                if (found.isEmpty() || done.test(found.get())) {
                    return found;
                }
                String status = MirrorText.status(found.get());
                String obstacle = MirrorText.obstacle(found.get());
                String line =
                        streams.terminals().err() ? obstacle : status + (obstacle.isEmpty() ? "" : "; " + obstacle);
                if (!line.isEmpty() && !line.equals(said) && progress.seconds() >= nextLineSeconds) {
                    progress.clear();
                    note(line);
                    said = line;
                    nextLineSeconds = progress.seconds() + SECONDS_BETWEEN_LINES;
                }
                long lag = MirrorText.lagRecords(found.get());
                mostLag = Math.max(mostLag, lag);
                String bar = mostLag > 0 && lag >= 0 ? Progress.bar(mostLag - lag, mostLag) + "  " : "";
                progress.show(() -> bar + status);
                LockSupport.parkNanos(POLL_NANOS);
            }
        } catch (CliException e) {
            throw e.withNext(next);
        } finally {
            progress.clear();
        }
        throw Interrupts.stopped("stopped waiting", next);
    }

    /** Returns what {@link #await} has found, unless another command has changed the mirror meanwhile. */
    static MirrorDescription require(MirrorState state, String name, Optional<MirrorDescription> found) {
        String text = "another command has changed mirror " + name + ": it is "
                + found.map(MirrorText::status).orElse("deleted");
        return found.filter(now -> now.state == state).orElseThrow(() -> CliException.failed(text, ""));
    }

    private Optional<MirrorDescription> find(String name) {
        return all().stream().filter(mirror -> mirror.name.equals(name)).findAny();
    }

    void note(String text) {
        streams.note("mini-kafka mirror " + command + ": " + text);
    }

    @Override
    public void close() {
        session.close();
    }
}
