package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.consumer.Delivery.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Sends the decisions of a share consumer as ranges, and reports their outcome. It does not wait for a response before
 * the next request; the broker's lock limit bounds those in flight. On the polling thread.
 */
final class Acknowledger<K, V> {
    /** Kafka reports lost locks with one code if a poll sends the acknowledgements, and with another if a commit does. */
    static final ErrorCode LOST_IN_POLL = ErrorCode.SHARE_SESSION_NOT_FOUND;

    static final ErrorCode LOST_IN_COMMIT = ErrorCode.NOT_LEADER_OR_FOLLOWER;

    /** Keeps a request small, also if each range has a reason. */
    private static final int MAX_RANGES = 500;

    private final String groupId;
    private final ShareNetwork network;
    private final Mailbox mailbox;
    private final Waits waits;
    private final AcknowledgementReports reports;
    private final Set<Sent<K, V>> inFlight = new HashSet<>();
    private boolean mayDefer;
    private boolean hasLastFailed;
    private Optional<DeferredAccepts> deferred = Optional.empty();
    private int renewalsInFlight;
    private Optional<Integer> renewedLockMs = Optional.empty();

    /** The decisions about one partition in one request. */
    static final class Sent<K, V> {
        final TopicPartition partition;
        private final Connection connection;
        private final List<Delivery<K, V>> renewed = new ArrayList<>();
        private final List<Acknowledge.Range> ranges = new ArrayList<>();
        private final List<Acknowledge.Range> reported = new ArrayList<>();
        Optional<BrokerException> failure = Optional.empty();

        private Sent(TopicPartition partition, Connection connection) {
            this.partition = partition;
            this.connection = connection;
        }

        private double count() {
            return (double) ranges.stream()
                    .mapToLong(range -> range.last - range.first + 1)
                    .sum();
        }

        Set<Long> reportedOffsets() {
            Set<Long> offsets = new TreeSet<>();
            for (Acknowledge.Range range : reported) {
                for (long offset = range.first; offset <= range.last; offset++) {
                    offsets.add(offset);
                }
            }
            return offsets;
        }
    }

    Acknowledger(String groupId, ShareNetwork network, Mailbox mailbox, Waits waits, AcknowledgementReports reports) {
        this.groupId = groupId;
        this.network = network;
        this.mailbox = mailbox;
        this.waits = waits;
        this.reports = reports;
    }

    boolean isIdle() {
        return inFlight.isEmpty();
    }

    boolean isRenewing() {
        return renewalsInFlight > 0;
    }

    /** How long renewed locks last, if one was renewed since the last call. */
    Optional<Integer> takeRenewedLockMs() {
        Optional<Integer> lockMs = renewedLockMs;
        renewedLockMs = Optional.empty();
        return lockMs;
    }

    /** Reads the responses that have arrived, and tells the application. */
    void report() {
        mailbox.runTasks();
        reports.deliver();
    }

    /** Waits for the outcome of a commit, and for that of earlier commits to the same brokers. */
    Map<TopicPartition, Optional<BrokerException>> await(List<Sent<K, V>> commit, Duration timeout) {
        Set<Connection> connections =
                commit.stream().map(sent -> sent.connection).collect(Collectors.toSet());
        Optional<BrokerException> late = Optional.empty();
        try {
            if (!commit.isEmpty()) {
                mailbox.throwIfWoken();
            }
            waits.until(
                    () -> inFlight.stream().noneMatch(sent -> connections.contains(sent.connection)),
                    "the commit",
                    timeout,
                    Waits.Wakeup.THROWN);
        } catch (BrokerException timedOut) {
            late = Optional.of(timedOut);
        } finally {
            report();
        }
        Map<TopicPartition, Optional<BrokerException>> outcomes = new HashMap<>();
        for (Sent<K, V> sent : commit) {
            outcomes.merge(
                    sent.partition,
                    inFlight.contains(sent) ? late : sent.failure,
                    (first, next) -> first.or(() -> next));
        }
        return outcomes;
    }

    /**
     * Sends all decisions that were not sent yet.
     *
     * @param ifLost the error for records whose connection has ended
     */
    List<Sent<K, V>> send(HeldResponses<K, V> held, ErrorCode ifLost) {
        List<Sent<K, V>> all = new ArrayList<>();
        held.forEach(response -> all.addAll(send(response, ifLost)));
        return all;
    }

    /**
     * As {@link #send}, but may keep one request for {@link #takeDeferred}. The next records then wait until it is stored. So nothing is
     * kept after a failure: a worker goes on while its coordinator is away.
     */
    void sendOrDefer(HeldResponses<K, V> held) {
        mayDefer = !hasLastFailed;
        try {
            send(held, LOST_IN_POLL);
        } finally {
            mayDefer = false;
        }
    }

    /** The caller has to send it. */
    Optional<DeferredAccepts> takeDeferred() {
        Optional<DeferredAccepts> taken = deferred;
        deferred = Optional.empty();
        return taken;
    }

    private List<Sent<K, V>> send(HeldRecords<K, V> held, ErrorCode ifLost) {
        List<Sent<K, V>> all = new ArrayList<>();
        Map<Sent<K, V>, Acknowledge.Partition> request = new LinkedHashMap<>();
        int room = MAX_RANGES;
        for (HeldRecords.Part<K, V> part : held.parts()) {
            for (int from = 0; from < part.deliveries.size(); ) {
                Sent<K, V> sent = new Sent<>(part.id.partition, held.connection);
                from = collect(part.deliveries, from, room, sent);
                if (!sent.ranges.isEmpty()) {
                    all.add(sent);
                    request.put(sent, new Acknowledge.Partition(part.id, sent.ranges));
                    room -= sent.ranges.size();
                }
                if (room == 0) {
                    send(held, request, ifLost);
                    room = MAX_RANGES;
                }
            }
        }
        if (!request.isEmpty()) {
            send(held, request, ifLost);
        }
        return all;
    }

    /** Moves the decisions from index {@code from} on into at most {@code room} ranges. Returns the next index. */
    private int collect(List<Delivery<K, V>> deliveries, int from, int room, Sent<K, V> sent) {
        int at = from;
        while (at < deliveries.size() && sent.ranges.size() < room) {
            int start = at++;
            Delivery<K, V> first = deliveries.get(start);
            if (first.decision == null) {
                continue;
            }
            while (at < deliveries.size() && deliveries.get(at - 1).isContinuedBy(deliveries.get(at))) {
                at++;
            }
            boolean renews = first.decision == Acknowledge.Type.RENEW;
            Acknowledge.Range range = new Acknowledge.Range(
                    first.first, deliveries.get(at - 1).last, first.decision, first.delayMs, first.reason);
            sent.ranges.add(range);
            if (first.reported) {
                sent.reported.add(range);
            }
            for (Delivery<K, V> delivery : deliveries.subList(start, at)) {
                delivery.state = renews ? State.RENEWED : State.GONE;
                delivery.decision = null;
                if (renews) {
                    sent.renewed.add(delivery);
                }
            }
        }
        return at;
    }

    /** Sends the request and empties it. */
    private void send(HeldRecords<K, V> held, Map<Sent<K, V>, Acknowledge.Partition> request, ErrorCode ifLost) {
        List<Sent<K, V>> elements = List.copyOf(request.keySet());
        inFlight.addAll(elements);
        elements.forEach(sent -> renewalsInFlight += sent.renewed.size());
        submit(held, new Acknowledge.Request(groupId, List.copyOf(request.values())), ifLost)
                .whenComplete((result, thrown) -> mailbox.post(() -> {
                    for (int i = 0; i < elements.size(); i++) {
                        Sent<K, V> sent = elements.get(i);
                        complete(sent, thrown == null ? failure(result, i) : Optional.of(BrokerException.of(thrown)));
                        if (sent.failure.isEmpty() && !sent.renewed.isEmpty()) {
                            renewedLockMs = Optional.of(result.lockMs);
                        }
                    }
                }));
        network.metrics.sentAcknowledgements.record(
                elements.stream().mapToDouble(Sent::count).sum());
        request.clear();
    }

    private CompletableFuture<Acknowledge.Result> submit(
            HeldRecords<K, V> held, Acknowledge.Request request, ErrorCode ifLost) {
        if (mayDefer && deferred.isEmpty() && held.receiveAcknowledges && DeferredAccepts.onlyFinishes(request)) {
            deferred = Optional.of(new DeferredAccepts(
                    held.connection, request, () -> network.acknowledge(held.connection, request, ifLost)));
            return deferred.get().result;
        }
        return network.acknowledge(held.connection, request, ifLost);
    }

    /** A deleted topic has Kafka's code, whether or not a new topic has its name. */
    private static Optional<BrokerException> failure(Acknowledge.Result result, int index) {
        if (index >= result.partitions.size()) {
            return Optional.of(BrokerException.of(new IllegalStateException("the response has no partition " + index)));
        }
        return result.partitions
                .get(index)
                .error
                .map(error -> error.code == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                                || error.code == ErrorCode.INCONSISTENT_TOPIC_ID
                        ? new BrokerException(ErrorCode.UNKNOWN_TOPIC_ID, error.message)
                        : error.exception());
    }

    private void complete(Sent<K, V> sent, Optional<BrokerException> failure) {
        sent.failure = failure;
        hasLastFailed = failure.isPresent();
        inFlight.remove(sent);
        renewalsInFlight -= sent.renewed.size();
        if (failure.isPresent()) {
            network.metrics.failedAcknowledgements.record(sent.count());
            sent.renewed.stream()
                    .filter(delivery -> delivery.state == State.RENEWED)
                    .forEach(delivery -> delivery.state = State.LAPSED);
        }
        reports.add(sent);
    }
}
