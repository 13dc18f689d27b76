package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.consumer.Delivery.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the decisions of a share consumer as ranges, and reports their outcome. It does not wait for a response before
 * the next request; the broker's lock limit bounds those in flight. On the polling thread.
 */
final class Acknowledger<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(Acknowledger.class);
    /** Keeps a request small, also if each range has a reason. */
    private static final int MAX_RANGES = 500;

    private final String groupId;
    private final ShareNetwork network;
    private final Mailbox mailbox;
    private AcknowledgementCommitCallback callback; // null if there is none
    private boolean inCallback;
    private int inFlight;
    private int renewalsInFlight;

    /** The decisions about one partition in one request. */
    static final class Sent<K, V> {
        final TopicPartition partition;
        private final List<Delivery<K, V>> renewed = new ArrayList<>();
        private final List<Acknowledge.Range> ranges = new ArrayList<>();
        boolean done;
        Optional<BrokerException> failure = Optional.empty();

        private Sent(TopicPartition partition) {
            this.partition = partition;
        }
    }

    Acknowledger(String groupId, ShareNetwork network, Mailbox mailbox) {
        this.groupId = groupId;
        this.network = network;
        this.mailbox = mailbox;
    }

    void setCallback(AcknowledgementCommitCallback newCallback) {
        callback = newCallback;
    }

    boolean isInCallback() {
        return inCallback;
    }

    boolean isIdle() {
        return inFlight == 0;
    }

    boolean isRenewing() {
        return renewalsInFlight > 0;
    }

    /** Sends all decisions that were not sent yet. */
    List<Sent<K, V>> send(HeldRecords<K, V> held) {
        List<Sent<K, V>> all = new ArrayList<>();
        Map<Sent<K, V>, Acknowledge.Partition> request = new LinkedHashMap<>();
        int room = MAX_RANGES;
        for (HeldRecords.Part<K, V> part : held.parts()) {
            for (int from = 0; from < part.deliveries.size(); ) {
                Sent<K, V> sent = new Sent<>(part.id.partition);
                from = collect(part.deliveries, from, room, sent);
                if (!sent.ranges.isEmpty()) {
                    all.add(sent);
                    request.put(sent, new Acknowledge.Partition(part.id, sent.ranges));
                    room -= sent.ranges.size();
                }
                if (room == 0) {
                    send(held, request);
                    room = MAX_RANGES;
                }
            }
        }
        if (!request.isEmpty()) {
            send(held, request);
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
            sent.ranges.add(new Acknowledge.Range(
                    first.first, deliveries.get(at - 1).last, first.decision, first.delayMs, first.reason));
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
    private void send(HeldRecords<K, V> held, Map<Sent<K, V>, Acknowledge.Partition> request) {
        List<Sent<K, V>> elements = List.copyOf(request.keySet());
        inFlight += elements.size();
        elements.forEach(sent -> renewalsInFlight += sent.renewed.size());
        network.acknowledge(held.connection, new Acknowledge.Request(groupId, List.copyOf(request.values())))
                .thenApply(result -> result.partitions.subList(0, elements.size()))
                .whenComplete((outcomes, thrown) -> mailbox.post(() -> {
                    for (int i = 0; i < elements.size(); i++) {
                        complete(
                                elements.get(i),
                                thrown == null
                                        ? outcomes.get(i).error.map(RpcError::exception)
                                        : Optional.of(BrokerException.of(thrown)));
                    }
                }));
        request.clear();
    }

    private void complete(Sent<K, V> sent, Optional<BrokerException> failure) {
        sent.done = true;
        sent.failure = failure;
        inFlight--;
        renewalsInFlight -= sent.renewed.size();
        if (failure.isPresent()) {
            sent.renewed.stream()
                    .filter(delivery -> delivery.state == State.RENEWED)
                    .forEach(delivery -> delivery.state = State.LAPSED);
        }
        if (callback != null) {
            report(sent);
        } else if (failure.isPresent()) {
            LOG.warn(
                    "acknowledged records of {} may come again: {}",
                    sent.partition,
                    failure.get().toString());
        }
    }

    private void report(Sent<K, V> sent) {
        Set<Long> offsets = new TreeSet<>();
        for (Acknowledge.Range range : sent.ranges) {
            for (long offset = range.first; offset <= range.last && range.type != Acknowledge.Type.GAP; offset++) {
                offsets.add(offset);
            }
        }
        inCallback = true;
        try {
            if (!offsets.isEmpty()) {
                callback.onComplete(Map.of(sent.partition, offsets), sent.failure.orElse(null));
            }
        } catch (RuntimeException e) {
            LOG.error("the acknowledgement callback has failed", e);
        } finally {
            inCallback = false;
        }
    }
}
