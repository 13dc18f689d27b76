package io.minikafka.cli.queues;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.OffsetRanges;
import io.minikafka.common.api.LetterPlace;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps in which a command lists, retries or discards the dead letters of one queue. */
final class LetterSteps implements AutoCloseable {
    final String topic;
    final LetterReader reader;

    private final Streams streams;
    private final CommonOptions common;
    private final String groupId;
    private final LetterSelection selection;
    private final Session session;
    private final Map<Integer, OffsetRanges> places = new TreeMap<>(); // of the last run, by partition
    private boolean isCountUncertain;

    /** Fails if there is no such queue, or if it has no dead-letter topic. */
    LetterSteps(Session session, CommonOptions common, Streams streams, String groupId, LetterSelection selection) {
        QueueQuery.describe(session, groupId);
        this.topic = Descriptions.config(
                session.get(session.admin().describeGroupConfigs(groupId)), QueueQuery.DEAD_LETTER_TOPIC);
        if (topic.isEmpty()) {
            throw CliException.failed(
                    "queue " + groupId + " has no dead-letter topic",
                    "mini-kafka queues set GROUP --dead-letters TOPIC gives it one");
        }
        if (!Collections.disjoint(common.clientSettings().keySet(), LetterReader.SEARCH_SETTINGS)) {
            throw CliException.usage(
                    "fetch.search and fetch.where of --command-config cannot select dead letters",
                    "use --search or --where");
        }
        this.streams = streams;
        this.common = common;
        this.groupId = groupId;
        this.selection = selection;
        this.session = session;
        this.reader = new LetterReader(common, topic);
    }

    /**
     * Finds out what the action would do, and changes nothing.
     *
     * @param each gets the selected dead letters of each step
     */
    Settlement plan(String action, boolean force, Optional<String> compression, Consumer<List<LetterPlace>> each) {
        streams.interrupts()
                .explain("stopped while reading the dead letters; nothing was changed", "run the command again");
        Settlement plan = new Settlement(new SettleDeadLetters.Request(
                groupId, action, selection.toRequest(topic), true, force, compression, Optional.empty()));
        while (plan.next().isPresent()) {
            SettleDeadLetters.Result step;
            try {
                step = QueueMethods.call(session, plan.next().get(), () -> {});
            } catch (CliException e) {
                throw explained(e, "nothing was changed", "");
            }
            add(plan, step);
            each.accept(step.places);
        }
        return plan;
    }

    /**
     * Settles what the plan has chosen, except for what another command settles first. Ctrl-C stops it between two steps.
     *
     * @param verb such as "copied"
     */
    Settlement apply(Settlement plan, String verb) {
        Settlement done = plan.application();
        String again = "run the command again for the dead letters that still wait; it repeats none"
                + (selection.hasMax() ? ", but lower --max by those that are done" : "")
                + (selection.hasPlaces() ? ", but --at must name only those that queues dead-letters shows" : "");
        Supplier<String> progress = () ->
                "stopped after " + Amount.count(done.records()) + " of " + Amount.count(plan.records(), "dead letter")
                        + " were " + verb + (isCountUncertain ? ", or more if a response was lost" : "");
        places.clear();
        streams.interrupts().defer();
        while (done.next().isPresent()) {
            streams.interrupts().explain(progress.get() + ", and perhaps one more step", again);
            if (streams.interrupts().happened()) {
                throw Interrupts.stopped(progress.get(), again);
            }
            try {
                add(done, QueueMethods.call(session, done.next().get(), () -> isCountUncertain = true));
            } catch (CliException e) {
                throw explained(e, progress.get(), again);
            }
        }
        if (isCountUncertain && done.records() < plan.records()) {
            streams.err()
                    .println(
                            "a step was repeated after a failure, so the count lacks the dead letters that its first attempt has "
                                    + verb + "; none of the " + Amount.count(plan.records()) + " waits any more");
        }
        return done;
    }

    private void add(Settlement run, SettleDeadLetters.Result step) {
        run.add(step);
        if (common.json()) {
            step.places.forEach(place -> places.computeIfAbsent(place.partition, first -> new OffsetRanges())
                    .add(place.offset));
        }
    }

    /** Writes the field {@code places} for the last run. */
    void writePlaces(JsonGenerator out) throws IOException {
        out.writeArrayFieldStart("places");
        for (Map.Entry<Integer, OffsetRanges> partition : places.entrySet()) {
            for (long offset : partition.getValue().stream().toArray()) {
                out.writeString(partition.getKey() + ":" + offset);
            }
        }
        out.writeEndArray();
    }

    /** Says a refusal in the terms of the command line. */
    private CliException explained(CliException failure, String outcome, String next) {
        if (failure.exitCode() == ExitCode.USAGE || !(failure.getCause() instanceof BrokerException refusal)) {
            return failure;
        }
        String message = failure.getMessage();
        String advice =
                Stream.of(failure.next(), next).filter(text -> !text.isEmpty()).collect(Collectors.joining("; then "));
        if (refusal.details().containsKey(ErrorDetail.SKIPPED_BY)) {
            advice = (advice.isEmpty() ? "try again" : advice) + "; --force skips this check";
        } else if (refusal.code() == ErrorCode.RESOURCE_NOT_FOUND) {
            message = refusal.getMessage();
            advice =
                    "mini-kafka queues dead-letters " + groupId + " shows those that were not retried or discarded yet";
        } else if (refusal.code() == ErrorCode.INVALID_RECORD && next.isEmpty()) {
            message = refusal.getMessage().replaceFirst("^where ", "--where ");
            advice = "--skip-untestable lets such dead letters wait, and --at selects one by its place";
        } else if (refusal.code() == ErrorCode.PRODUCER_FENCED || refusal.code() == ErrorCode.INVALID_PRODUCER_EPOCH) {
            message = "another redrive or discard of queue " + groupId
                    + " has begun, or the transaction took too long (" + refusal.code() + ")";
        }
        return new CliException(failure.exitCode(), message + "; " + outcome, advice, refusal);
    }

    @Override
    public void close() {
        reader.close();
    }
}
