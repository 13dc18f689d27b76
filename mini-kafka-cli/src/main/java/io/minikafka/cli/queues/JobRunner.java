package io.minikafka.cli.queues;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.records.Decoder;
import io.minikafka.common.formats.FormatException;
import io.minikafka.consumer.AcknowledgeType;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Runs the program of {@code queues work} for one record after the other, and renews the lock meanwhile.
 *
 * <p>Threads: the decoder may wait for the registry for longer than a lock lasts, so each call of it has a thread of its own.
 */
record JobRunner(
        String groupId, Program program, Optional<Decoder> decoder, JobReport report, BooleanSupplier stopping) {
    private static final int REJECT = 65; // EX_DATAERR of sysexits.h
    private static final Duration GRACE = Duration.ofMinutes(1);
    private static final Duration REGISTRY_BACKOFF = Duration.ofSeconds(1);
    private static final Duration STOP_WAIT = Duration.ofSeconds(3);

    /**
     * The program that runs for each job.
     *
     * @param diverted whether its standard output goes to {@code err}
     * @param inheritsError whether it shares the worker's standard error; otherwise its own is copied to {@code err}
     */
    record Program(
            List<String> command,
            Optional<Duration> timeLimit,
            boolean diverted,
            boolean inheritsError,
            PrintStream err) {}

    JobResult run(HeldJob job) throws InterruptedException {
        JobVariables variables = new JobVariables(groupId, job.record());
        if (!variables.isComplete()) {
            report.say(job.name() + ": key and headers do not all fit into the variables");
        }
        return decoder.isPresent()
                ? decodeAndExecute(job, variables)
                : execute(job, variables, job.record().value());
    }

    /** Holds the record while the registry cannot be asked, because each release would use up a delivery. */
    private JobResult decodeAndExecute(HeldJob job, JobVariables variables) throws InterruptedException {
        for (boolean isFirst = true; !stopping.getAsBoolean() || isFirst; isFirst = false) {
            FutureTask<Decoder.Data> decoding = decodeAfter(isFirst ? Duration.ZERO : REGISTRY_BACKOFF, job);
            try {
                Optional<Decoder.Data> value = await(decoding, job);
                if (value.isPresent()) {
                    Optional.ofNullable(value.get().schemaId()).ifPresent(variables::addSchemaId);
                    return execute(job, variables, value.get().shown());
                }
            } catch (ExecutionException e) {
                CliException failure = Failures.of(e);
                if (e.getCause() instanceof FormatException) {
                    return JobResult.notRun(
                            AcknowledgeType.REJECT, "the value cannot be decoded: " + failure.getMessage());
                }
                if (failure.exitCode() == ExitCode.NOT_FOUND) { // it may be imported before the last delivery
                    return JobResult.notRun(AcknowledgeType.RELEASE, failure.getMessage());
                }
                if (isFirst) {
                    report.say(job.name() + " waits until the registry gives its schema: " + failure.text());
                }
            }
        }
        return JobResult.notRun(AcknowledgeType.RELEASE, "the worker was stopped while it waited for the schema");
    }

    private FutureTask<Decoder.Data> decodeAfter(Duration delay, HeldJob job) {
        FutureTask<Decoder.Data> decoding = new FutureTask<>(() -> {
            Thread.sleep(delay.toMillis());
            return decoder.orElseThrow().requireValue(job.record());
        });
        Thread.ofPlatform().name("job-decoder").daemon().start(decoding);
        return decoding;
    }

    /** Empty if the worker has to stop, and the decoder has not ended within {@link #STOP_WAIT}. */
    private Optional<Decoder.Data> await(FutureTask<Decoder.Data> decoding, HeldJob job)
            throws InterruptedException, ExecutionException {
        long wantedNanos = System.nanoTime(); // the last time at which nobody had asked to stop
        while (!stopping.getAsBoolean() || System.nanoTime() - wantedNanos < STOP_WAIT.toNanos()) {
            job.renewIfDue();
            try {
                return Optional.of(decoding.get(job.stepNanos(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                wantedNanos = stopping.getAsBoolean() ? wantedNanos : System.nanoTime();
            }
        }
        return Optional.empty();
    }

    private JobResult execute(HeldJob job, JobVariables variables, byte[] input) throws InterruptedException {
        try (JobProcess process = JobProcess.start(program, variables, input)) {
            long startedNanos = System.nanoTime();
            long wantedNanos = startedNanos; // the last time at which nobody had asked to stop
            boolean timedOut = false;
            while (!process.waitFor(job.stepNanos())) {
                long now = System.nanoTime();
                wantedNanos = stopping.getAsBoolean() ? wantedNanos : now;
                if (now - wantedNanos > GRACE.toNanos()) {
                    process.kill();
                } else if (!timedOut && isOverLimit(Duration.ofNanos(now - startedNanos))) {
                    timedOut = process.terminate();
                }
                job.renewIfDue();
            }
            return result(process, timedOut);
        }
    }

    private boolean isOverLimit(Duration elapsed) {
        return program.timeLimit.filter(limit -> elapsed.compareTo(limit) > 0).isPresent();
    }

    /** A program that was interrupted has not done its job, whatever its exit code says. */
    private JobResult result(JobProcess process, boolean timedOut) {
        int exitCode = process.exitCode();
        String name = program.command.get(0);
        String line = process.lastErrorLine();
        String detail = line.isEmpty() ? "" : ": " + line;
        if (timedOut) {
            String cause = "exceeded the time limit of "
                    + JobReport.time(program.timeLimit.orElseThrow().toMillis());
            return new JobResult(
                    AcknowledgeType.RELEASE, OptionalInt.of(exitCode), true, cause, name + " " + cause + detail);
        }
        AcknowledgeType type = exitCode == 0
                ? AcknowledgeType.ACCEPT
                : exitCode == REJECT ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE;
        String cause = "exit code " + exitCode;
        return new JobResult(type, OptionalInt.of(exitCode), false, cause, cause + " of " + name + detail);
    }
}
