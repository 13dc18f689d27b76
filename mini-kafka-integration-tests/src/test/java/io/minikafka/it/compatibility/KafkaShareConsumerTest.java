package io.minikafka.it.compatibility;

import static io.minikafka.it.compatibility.ShareGroup.EXPLICIT;
import static io.minikafka.it.compatibility.ShareGroup.RECORD_LIMIT;
import static io.minikafka.it.compatibility.ShareGroup.accept;
import static io.minikafka.it.compatibility.ShareGroup.commit;
import static io.minikafka.it.compatibility.ShareGroup.poll;
import static io.minikafka.it.compatibility.ShareGroup.shown;
import static io.minikafka.it.compatibility.ShareGroup.work;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.tools.consumer.ConsoleShareConsumer;
import org.apache.kafka.tools.consumer.group.ShareGroupCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code KafkaShareConsumer} and the tools for share groups, with what Apache Kafka has too. */
@ExtendWith(SharedBroker.class)
@Timeout(90)
@Tag("quick")
final class KafkaShareConsumerTest {
    private static final String LONG_LOCKS = "share.record.lock.duration.ms=60000";

    private final KafkaClients clients;

    KafkaShareConsumerTest(KafkaClients clients) {
        this.clients = clients;
    }

    /** A topic with one batch of the values 1 to {@code count}. */
    private String jobs(int count) throws Exception {
        String topic = clients.topic("jobs", 1);
        try (KafkaProducer<String, String> producer = clients.producer("linger.ms=60000")) {
            IntStream.rangeClosed(1, count).forEach(i -> producer.send(new ProducerRecord<>(topic, "" + i)));
        }
        return topic;
    }

    @Test
    @Tag("slow")
    void theNextPollAcceptsImplicitly() throws Exception {
        String topic = jobs(2);
        ShareGroup group = ShareGroup.of(clients, topic);
        try (KafkaShareConsumer<String, String> worker = group.worker()) {
            assertThat(shown(poll(worker))).containsExactly("1#1", "2#1");
            clients.write(topic, 3, 3);
            assertThat(shown(poll(worker))).containsExactly("3#1");
        }

        try (KafkaShareConsumer<String, String> next = group.worker(EXPLICIT)) {
            assertThat(accept(next, 1)).as("closing releases").containsExactly("3#2");
        }
    }

    @Test
    void onlyAReleasedRecordComesAgainAndOnlyUpToTheLimit() throws Exception {
        String topic = jobs(3);
        ShareGroup group = ShareGroup.of(clients, topic, "share.delivery.count.limit=3");
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            assertThat(work(
                            worker,
                            5,
                            record -> List.of(ACCEPT, RELEASE, REJECT).get((int) record.offset())))
                    .containsExactly("1#1", "2#1", "3#1", "2#2", "2#3");

            clients.write(topic, 4, 4);
            assertThat(accept(worker, 1)).containsExactly("4#1");
        }
    }

    @Test
    @Tag("slow")
    void workersShareABatchWithARecordLimitAndTakeAllOfItWithout() throws Exception {
        ShareGroup group = ShareGroup.of(clients, jobs(5), LONG_LOCKS);
        try (KafkaShareConsumer<String, String> first = group.worker(RECORD_LIMIT, "max.poll.records=2");
                KafkaShareConsumer<String, String> second = group.worker("max.poll.records=2")) {
            assertThat(shown(poll(first))).containsExactly("1#1", "2#1");
            assertThat(shown(poll(second))).containsExactly("3#1", "4#1", "5#1");
            commit(second);
            commit(first);
        }
    }

    @Test
    @Tag("slow")
    void aRenewedRecordStaysWithItsWorker() throws Exception {
        ShareGroup group = ShareGroup.of(clients, jobs(1), LONG_LOCKS);
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            assertThat(work(worker, 1, record -> RENEW)).containsExactly("1#1");
            worker.acknowledge(poll(worker).get(0), RENEW); // the next poll sends it

            List<ConsumerRecord<String, String>> renewed = new ArrayList<>();
            while (renewed.isEmpty()) { // only the start of a poll sees the confirmation
                worker.poll(Duration.ofMillis(20)).forEach(renewed::add);
            }
            worker.acknowledge(renewed.get(0));
            commit(worker);

            assertThat(shown(renewed)).containsExactly("1#1");
            assertThat(worker.acquisitionLockTimeoutMs()).contains(60_000);
        }
    }

    @Test
    @Tag("slow")
    void afterItsLockHasEndedARecordGoesToAnotherWorker() throws Exception {
        ShareGroup group = ShareGroup.of(clients, jobs(1), "share.record.lock.duration.ms=1000");
        try (KafkaShareConsumer<String, String> slow = group.worker(EXPLICIT);
                KafkaShareConsumer<String, String> other = group.worker(EXPLICIT)) {
            ConsumerRecord<String, String> late = poll(slow).get(0);
            assertThat(shown(poll(other))).containsExactly("1#2");

            slow.acknowledge(late);
            assertThat(slow.commitSync().values())
                    .singleElement()
                    .satisfies(error -> assertThat(error).containsInstanceOf(InvalidRecordStateException.class));
        }
    }

    @Test
    @Tag("slow")
    void readCommittedSkipsAbortedRecords() throws Exception {
        String topic = clients.topic("jobs", 1);
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=" + topic)) {
            producer.initTransactions();
            for (String value : List.of("first", "aborted", "last")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, value)).get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }

        ShareGroup group = ShareGroup.of(clients, topic, "share.isolation.level=read_committed");
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            assertThat(accept(worker, 2)).containsExactly("first#1", "last#1");
        }
    }

    @Test
    @Tag("slow")
    void theToolsConsumeDescribeResetAndDelete() throws Exception {
        String name = jobs(3);
        ShareGroup group = ShareGroup.of(clients, name);

        assertThat(run(ConsoleShareConsumer::main, "--topic", name, "--group", name, "--max-messages", "3"))
                .containsSubsequence("1\n", "2\n", "3\n", "Processed a total of 3 messages");
        assertThat(run(ShareGroupCommand::main, "--list").lines()).contains(name);
        assertThat(shareGroups(name, "--describe", "--state")).containsPattern(name + " .* Empty +0");
        assertThat(shareGroups(name, "--reset-offsets", "--topic", name, "--to-earliest", "--execute"))
                .containsPattern(name + " +" + name + " +0 +0");
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT, "client.id=ann")) {
            assertThat(accept(worker, 3)).containsExactly("1#1", "2#1", "3#1");
            assertThat(shareGroups(name, "--describe", "--members")).containsPattern("ann +1 +" + name + ":0");
            assertThat(shareGroups(name, "--describe")).containsPattern(name + " +" + name + " +0 ");
            assertThat(shareGroups(name, "--delete")).contains("not EMPTY");
        }
        assertThat(shareGroups(name, "--delete-offsets", "--topic", name)).containsPattern(name + " +Successful");
        assertThat(shareGroups(name, "--delete")).contains("was successful");
    }

    private String shareGroups(String group, String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--group", group));
        return run(ShareGroupCommand::main, all.toArray(String[]::new));
    }

    private String run(KafkaTool.Main tool, String... args) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", clients.address()));
        all.addAll(List.of(args));
        return KafkaTool.run(tool, all.toArray(String[]::new));
    }
}
