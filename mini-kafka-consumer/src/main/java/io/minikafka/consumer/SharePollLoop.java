package io.minikafka.consumer;

import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Gets the records of a share consumer. It asks only inside a poll and when it holds nothing, because the lock of a record
 * runs from the moment when the broker sends it. On the polling thread.
 */
final class SharePollLoop<K, V> {
    private final ShareConsumerConfig config;
    private final ShareNetwork network;
    private final Mailbox mailbox;
    private final Waits waits;
    private final RecordParser<K, V> parser;
    private final Acknowledger<K, V> acknowledger;
    private List<String> topics = List.of();
    private boolean fetching;
    private BrokerException refusal; // null unless the next poll throws it
    private ShareResponse response; // null unless one waits to be read
    private HeldRecords<K, V> held; // null if the consumer holds nothing
    private long lockEndNanos; // of the records in held that were not renewed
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
        refusal = null;
    }

    Optional<HeldRecords<K, V>> held() {
        return Optional.ofNullable(held);
    }

    Optional<Integer> lockMs() {
        return lockMs;
    }

    boolean isFetching() {
        return fetching;
    }

    /** The caller has sent the decisions about all records of the last poll. */
    ConsumerRecords<K, V> poll(Duration timeout) {
        long deadline = waits.deadline(timeout);
        waits.pollBegins();
        mailbox.throwIfWoken();
        while (true) {
            mailbox.runTasks();
            if (!acknowledger.isRenewing()) {
                ConsumerRecords<K, V> records = take();
                if (!records.isEmpty()) {
                    return records;
                }
                fetch();
            }
            long left = deadline - waits.nowNanos();
            if (left <= 0) {
                return ConsumerRecords.empty();
            }
            waits.forMessages(left);
        }
    }

    private ConsumerRecords<K, V> take() {
        boolean isFresh = response != null;
        readResponse();
        if (held == null) {
            return ConsumerRecords.empty();
        }
        if (!held.connection.isOpen() || waits.nowNanos() - lockEndNanos > 0) {
            held.dropNew();
        }
        if (isFresh) {
            releaseUnsubscribed();
        }
        ConsumerRecords<K, V> records = held.take();
        if (records.isEmpty()) {
            held = null;
        }
        return records;
    }

    /** Sends all decisions, and gives back the records of topics that are not subscribed. */
    void releaseUnsubscribed() {
        readResponse();
        if (held != null) {
            held.release(topic -> !topics.contains(topic));
            acknowledger.send(held);
        }
    }

    private void readResponse() {
        if (response == null) {
            return;
        }
        try (ShareResponse arrived = response) {
            response = null;
            lockMs = Optional.of(arrived.reply.result().lockMs);
            lockEndNanos = arrived.arrivedNanos + TimeUnit.MILLISECONDS.toNanos(lockMs.get());
            held = HeldRecords.read(arrived, parser, config.checkCrcs);
        }
    }

    private void fetch() {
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
        network.fetch(asked).whenComplete((result, thrown) -> {
            Runnable arrive = () -> {
                fetching = false;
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

    /** Call it after the last task of the mailbox. */
    void close() {
        if (response != null) {
            response.close();
        }
    }
}
