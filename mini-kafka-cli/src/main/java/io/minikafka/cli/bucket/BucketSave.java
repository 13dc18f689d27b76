package io.minikafka.cli.bucket;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.SaveBucket;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bucket save}. */
@Command(
        name = "save",
        description = {
            "Saves to the bucket now, and waits until a restore point has everything that was acknowledged before."
                    + " --timeout limits the wait; the upload continues after it.",
            "The exit code is 0 only if there is such a restore point. Otherwise it is 1, or 3 if nothing listens at"
                    + " the broker's address."
        })
public final class BucketSave extends ClientCommand {
    @Option(
            names = "--begin-anew",
            description =
                    "Continues a backup that has stopped because its bucket is empty or has lost restore points."
                            + " Tiered topics keep the old records whose objects are intact. Check first that the volume is mounted.")
    private boolean beginsAnew;

    @Override
    public Integer call() {
        streams.interrupts()
                .explain("stopped waiting", "the upload continues, and the same command waits for a restore point");
        try (Session session = new Session(common)) {
            Instant savedUpTo = save(session);
            printResult(new SaveBucket.Result(savedUpTo.toEpochMilli()), "saved up to " + savedUpTo);
        }
        return ExitCode.OK;
    }

    /** The request ends before the client gives it up, so that the user learns the cause. */
    private Instant saveAnew(Session session) {
        int waitMs = (int) Math.max(
                1, Math.min(common.timeoutMs() * 9L / 10, Duration.ofHours(1).toMillis()));
        return Instant.ofEpochMilli(session.call(new SaveBucket.Request(waitMs, true)).savedUpToMs);
    }

    private Instant save(Session session) {
        try {
            return beginsAnew
                    ? saveAnew(session)
                    : session.get(session.admin().saveBucket(Duration.ofMillis(common.timeoutMs())));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            // Here a timeout usually means that the store is slow or down, and not that the broker is unreachable.
            throw new CliException(
                    ExitCode.FAILED,
                    e.getMessage(),
                    "--timeout TIME waits longer, and mini-kafka doctor looks for the cause",
                    e);
        }
    }
}
