package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.record.Header;
import io.minikafka.common.text.TextException;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;

/** Sends records until they end, one cannot be written, or the user stops the command. Shows the progress, or prompts a person. */
final class ProduceLoop {
    private final Streams streams;
    private final Prompt prompt;
    private final SentRecords records;
    private final Progress progress;
    private final InputWarnings warnings;
    private final ImportWarnings losses;
    private final KeyPartitions keys;
    private final long skip;
    private long skipped;

    /** @param skip how many records at the start are not sent */
    ProduceLoop(
            Streams streams,
            KeyPartitions keys,
            Prompt prompt,
            SentRecords records,
            InputWarnings warnings,
            ImportWarnings losses,
            long skip) {
        this.keys = keys;
        this.skip = skip;
        this.losses = losses;
        this.warnings = warnings;
        this.streams = streams;
        this.prompt = prompt;
        this.records = records;
        this.progress = new Progress(streams);
    }

    /**
     * Returns the exit code.
     *
     * @param input from which {@code source} reads
     * @throws CliException that names the wrong line or the failed record, and how many records were written
     */
    int run(RecordSource source, ProduceInput input) throws IOException {
        CliException badLine = null;
        boolean allRead = false;
        streams.interrupts()
                .explain(() -> Interrupts.stopped(
                        "stopped with " + Amount.count(records.written(), "record")
                                + " acknowledged; others may have been written too",
                        ""));
        streams.interrupts().on(input::stop);
        prompt.begin();
        try {
            allRead = sendAll(source, input);
        } catch (CliException e) {
            badLine = e;
        } catch (InterruptedIOException e) {
            allRead = false;
        } catch (TextException e) {
            badLine = new CliException(ExitCode.USAGE, e.getMessage(), InputFormat.RAW_HINT, e);
        }
        prompt.end();
        progress.clear();
        records.finish(allRead);
        if (badLine != null) {
            throw badLine.reworded(
                    badLine.getMessage() + "; " + Amount.count(records.written(), "record") + " before it "
                            + (records.written() == 1 ? "was" : "were") + " written",
                    badLine.next());
        }
        if (!allRead) {
            throw stopped();
        }
        if (skipped < skip) {
            throw CliException.usage(
                    "--skip is " + skip + ", but the input has " + Amount.count(skipped, "record")
                            + "; nothing was written",
                    "");
        }
        report();
        return ExitCode.OK;
    }

    /** All records that were sent are acknowledged, so their number says where the rest begins. */
    private CliException stopped() {
        long written = records.written();
        return records.last()
                .map(last -> Interrupts.stopped(
                        "stopped after " + last + ": " + Amount.count(written, "record")
                                + (written == 1 ? " was" : " were") + " written, and no later " + last.unit(),
                        prompt.isInteractive()
                                ? ""
                                : "the same command and input with --skip " + (skip + written) + " writes the rest"))
                .orElseGet(ProduceLoop::stoppedBeforeWriting);
    }

    static CliException stoppedBeforeWriting() {
        return Interrupts.stopped("stopped before any record was written", "");
    }

    /** Returns whether all lines were read, because none failed before and the user has not stopped the command. */
    private boolean sendAll(RecordSource source, ProduceInput input) throws IOException {
        while (!records.hasFailed()) {
            prompt.next();
            Optional<ProducerRecord<byte[], byte[]>> record = source.next();
            if (record.isEmpty()) {
                return true;
            }
            if (streams.interrupts().happened()) {
                return false;
            }
            if (skipped < skip) {
                skipped++;
                continue;
            }
            checkTimes(record.get(), source);
            RecordSource.Place place = source.place();
            losses.see(record.get(), place);
            List<Integer> others = keys.othersOf(record.get());
            if (streams.interrupts().happened()) { // the search for the key may be incomplete
                return false;
            }
            for (int other : others) {
                records.sendCopy(record.get(), other, place);
            }
            records.send(record.get(), place);
            if (prompt.isInteractive()) {
                records.flush(); // so that a failure is reported before the next line
            } else {
                progress.show(() -> input.withBar(counts()));
            }
        }
        return false;
    }

    private void checkTimes(ProducerRecord<byte[], byte[]> record, RecordSource source) {
        for (Header header : record.headers()) {
            JobTimes.problem(header)
                    .ifPresent(problem ->
                            warnings.tell(source.place().toString(), "would be a dead letter in a queue: ", problem));
        }
    }

    private String counts() {
        return Amount.count(records.written(), "record") + ", "
                + Amount.count((long) (records.written() / progress.seconds())) + "/s";
    }

    /** Scripts look at the exit status instead. */
    private void report() {
        if (streams.terminals().err()) {
            streams.err()
                    .println(String.format(
                            "%s written in %.1f s", Amount.count(records.written(), "record"), progress.seconds()));
        }
    }
}
