package io.minikafka.consumer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.Delivery.State;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gets the records of a share consumer. It asks only when the application waits for records, because the lock of a record
 * runs from the moment when the broker sends it. On the polling thread.
 */
final class SharePollLoop<K, V> {
    private final ShareConsumerConfig config;
    private final ShareNetwork network;
    private final Mailbox mailbox;
    private final Waits waits;
    private final RecordParser<K, V> parser;
    private final Acknowledger<K, V> acknowledger;
    private final HeldResponses<K, V> held = new HeldResponses<>();
    private List<String> topics = List.of();
    private boolean mayHoldUnwanted; // gaps, or new records of topics that are not subscribed
    private boolean usesAcquire; // whose requests outlast the calls, and may bring records that nobody asks for
    private boolean endsPoll;
    private boolean fetching;
    private boolean isDirect; // whether the polling thread reads the response itself
    private BrokerException refusal; // null unless the next poll throws it
    private ShareResponse response; // null unless one waits to be read
    private Optional<Integer> lockMs = Optional.empty();

    SharePollLoop(
            ShareConsumerConfig config,
            ShareNetwork network,
            Mailbox mailbox,
            Waits waits,
            RecordParser<K, V> parser,
            Acknowledger<K, V> acknowledger) {
        this.config = config;
        this.network = network;
        this.mailbox = mailbox;
        this.waits = waits;
        this.parser = parser;
        this.acknowledger = acknowledger;
    }

    List<String> topics() {
        return topics;
    }

    void subscribe(List<String> newTopics) {
        topics = newTopics;
        mayHoldUnwanted = true;
        refusal = null;
    }

    HeldResponses<K, V> held() {
        return held;
    }

    Optional<Integer> lockMs() {
        return lockMs;
    }

    /** The current poll returns without waiting again. */
    void endPoll() {
        endsPoll = true;
    }

    /** Sends the decisions about all records of the last poll. With few records in a poll, it pays to save that request. */
    ConsumerRecords<K, V> poll(Duration timeout) {
        if (config.batchOptimized) {
            acknowledger.send(held, Acknowledger.LOST_IN_POLL);
        } else {
            acknowledger.sendOrDefer(held);
        }
        try {
            return repeat(
                    () -> acknowledger.isRenewing()
                            ? ConsumerRecords.empty()
                            : takeOrFetch(held::takeNewAndRenewed, config.maxPollRecords),
                    timeout);
        } finally {
            sendDeferred();
        }
    }

    private void sendDeferred() {
        acknowledger.takeDeferred().ifPresent(DeferredAccepts::sendUnlessCarried);
    }

    /** The caller has sent all decisions so far. */
    ConsumerRecords<K, V> acquire(int maxRecords, Duration timeout) {
        usesAcquire = true;
        return repeat(() -> takeOrFetch(held::takeNew, Math.min(maxRecords, config.maxPollRecords)), timeout);
    }

    /** As {@link #leave}, and releases what the last request brings. */
    void unsubscribe(Duration timeout) {
        long deadline = waits.deadline(timeout);
        try {
            leave(timeout);
            waits.until(() -> !fetching, "unsubscribing", until(deadline), Waits.Wakeup.KEPT);
            releaseAll();
        } finally {
            acknowledger.report();
        }
    }

    /** Sends all decisions, releases the other records, and leaves the group. */
    void leave(Duration timeout) {
        long deadline = waits.deadline(timeout);
        mailbox.runTasks();
        subscribe(List.of());
        if (held.hasRecordsToRelease()) {
            awaitFetch(timeout.dividedBy(2));
        }
        releaseAll();
        CompletableFuture<Void> left;
        try {
            waits.until(acknowledger::isIdle, "the last commit", until(deadline), Waits.Wakeup.KEPT);
        } finally {
            left = network.leave();
        }
        waits.await(left, "leaving the group", until(deadline), Waits.Wakeup.KEPT);
    }

    /** A request that still waits at the broker would take released records again, which costs each a delivery. */
    private void awaitFetch(Duration timeout) {
        try {
            waits.until(() -> !fetching, "the last fetch", timeout, Waits.Wakeup.KEPT);
        } catch (BrokerException | InterruptException e) {
            // the decisions have to be sent anyway, and the interrupt flag ends the next wait
        }
    }

    private Duration until(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - waits.nowNanos()));
    }

    private ConsumerRecords<K, V> repeat(Supplier<ConsumerRecords<K, V>> attempt, Duration timeout) {
        long deadline = waits.deadline(timeout);
        waits.pollBegins();
        mailbox.throwIfWoken();
        Waits.throwIfInterrupted();
        endsPoll = false;
        network.metrics.polls.pollBegins();
        try {
            while (true) {
                acknowledger.report();
                ConsumerRecords<K, V> records = attempt.get();
                long left = deadline - waits.nowNanos();
                if (!records.isEmpty() || left <= 0 || endsPoll) {
                    return records;
                }
                sendDeferred();
                if (isDirect) {
                    waits.runningLoop(left);
                } else {
                    waits.forMessages(left);
                }
            }
        } finally {
            network.metrics.polls.pollEnds();
        }
    }

    private ConsumerRecords<K, V> takeOrFetch(Supplier<ConsumerRecords<K, V>> take, int maxRecords) {
        lockMs = acknowledger.takeRenewedLockMs().or(this::lockMs);
        readResponse();
        held.forEach(records -> records.dropExpired(waits.nowNanos()));
        if (mayHoldUnwanted) {
            mayHoldUnwanted = false;
            releaseUnsubscribed(EnumSet.of(State.NEW));
        }
        ConsumerRecords<K, V> records = take.get();
        if (records.isEmpty() && maxRecords > 0) {
            fetch(maxRecords);
        }
        return records;
    }

    private void releaseAll() {
        readResponse();
        releaseUnsubscribed(EnumSet.of(State.NEW, State.RETURNED, State.RENEWED));
    }

    private void releaseUnsubscribed(Set<State> states) {
        held.forEach(records -> records.release(topic -> !topics.contains(topic), states, usesAcquire));
        acknowledger.send(held, Acknowledger.LOST_IN_COMMIT);
    }

    private void readResponse() {
        if (response == null) {
            return;
        }
        try (ShareResponse arrived = response) {
            response = null;
            lockMs = Optional.of(arrived.reply.result().lockMs);
            network.metrics.fetchedBytes.record(arrived.reply.attachment().readableBytes());
            HeldRecords<K, V> records = HeldRecords.read(arrived, parser, config.checkCrcs);
            network.metrics.fetchedRecords.record(records.recordCount());
            held.add(records);
            mayHoldUnwanted = true;
        }
    }

    private void fetch(int maxRecords) {
        if (refusal != null) {
            BrokerException thrown = refusal;
            refusal = null;
            throw thrown;
        }
        if (fetching) {
            return;
        }
        fetching = true;
        List<String> asked = topics;
        Optional<DeferredAccepts> accepts = acknowledger.takeDeferred();
        isDirect = accepts.isPresent(); // such a request does not wait for records
        network.fetch(asked, maxRecords, accepts).whenComplete((result, thrown) -> {
            Runnable arrive = () -> {
                fetching = false;
                isDirect = false;
                if (thrown == null) {
                    response = result.orElse(null);
                } else if (asked.equals(topics)) {
                    refusal = BrokerException.of(thrown);
                }
            };
            if (!mailbox.post(arrive) && thrown == null) {
                result.ifPresent(ShareResponse::close);
            }
        });
    }

    /** Call it after the network is closed. Reports the last outcomes. */
    void close() {
        mailbox.close();
        mailbox.runTasks();
        if (response != null) {
            response.close();
        }
        acknowledger.report();
    }
}
