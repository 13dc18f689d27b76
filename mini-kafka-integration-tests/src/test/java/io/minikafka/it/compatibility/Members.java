package io.minikafka.it.compatibility;

import static java.util.stream.Collectors.toCollection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/** Consumers that share a topic in one group. One thread polls them in turns. */
final class Members implements AutoCloseable {
    /** One of them. */
    static final class Member implements ConsumerRebalanceListener {
        final KafkaConsumer<String, String> consumer;
        int rebalances;

        Member(KafkaConsumer<String, String> consumer) {
            this.consumer = consumer;
        }

        int partitions() {
            return consumer.assignment().size();
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            rebalances++;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
    }

    private final KafkaClients clients;
    private final String topic;
    private final String[] settings;
    private final List<Member> members = new ArrayList<>();
    private final List<String> values = new ArrayList<>();

    Members(KafkaClients clients, String topic, String... settings) {
        this.clients = clients;
        this.topic = topic;
        this.settings = Arrays.copyOf(settings, settings.length + 1);
        this.settings[settings.length] = "group.id=" + KafkaClients.unique("members");
    }

    /** Takes effect with the next polls. */
    Member join(String... more) {
        String[] all = Arrays.copyOf(settings, settings.length + more.length);
        System.arraycopy(more, 0, all, settings.length, more.length);
        Member member = new Member(clients.consumer(all));
        member.consumer.subscribe(List.of(topic), member);
        members.add(member);
        return member;
    }

    /** Commits first. Kafka's client gives up the commit of {@code close} if a cooperative rebalance is under way. */
    void leave(Member member) {
        pollUntil("a commit of the member that leaves", () -> commits(member));
        members.remove(member);
        member.consumer.close();
    }

    private static boolean commits(Member member) {
        try {
            member.consumer.commitSync();
            return true;
        } catch (RebalanceInProgressException e) {
            return false;
        }
    }

    /** Polls until the condition holds; fails after half a minute. */
    void pollUntil(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError(
                        "not in time: " + what + "; partitions " + assignment() + ", records " + values);
            }
            poll();
        }
    }

    void poll() {
        for (Member member : members) {
            member.consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
        }
    }

    int differentValues() {
        return new HashSet<>(values).size();
    }

    /** Polls until the members have so many partitions each, in any order. */
    void pollUntilPartitionsAre(Integer... each) {
        List<Integer> wanted = Arrays.stream(each).sorted().toList();
        pollUntil("partitions " + wanted, () -> assignment().equals(wanted));
    }

    private List<Integer> assignment() {
        return members.stream().map(Member::partitions).sorted().toList();
    }

    /** Polls until the members together have read these numbers, and nothing twice. */
    void pollUntilRead(int from, int to) {
        pollUntil("records " + from + " to " + to, () -> values.size() > to - from);
        TreeSet<Integer> read = values.stream().map(Integer::valueOf).collect(toCollection(TreeSet::new));
        if (values.size() != to - from + 1 || read.first() != from || read.last() != to) {
            throw new AssertionError("expected " + from + " to " + to + ", each once, but read " + values);
        }
        values.clear();
    }

    @Override
    public void close() {
        members.forEach(member -> member.consumer.close());
    }
}
