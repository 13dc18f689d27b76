package io.minikafka.compatibility;

import static io.minikafka.it.compatibility.ShareGroup.EXPLICIT;
import static io.minikafka.it.compatibility.ShareGroup.RECORD_LIMIT;
import static io.minikafka.it.compatibility.ShareGroup.poll;
import static io.minikafka.it.compatibility.ShareGroup.shown;
import static io.minikafka.it.compatibility.ShareGroup.work;
import static io.minikafka.it.kafka.RawShareWorker.batch;

import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.ShareGroup;
import io.minikafka.it.kafka.RawShareWorker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;

/** Share groups: their configs, deliveries, administration and sessions. Each has the name of its topic. */
final class ShareQuestions {
    private static final int ACCEPT = 1;
    private static final int RELEASE = 2;

    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;

    ShareQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() throws Exception {
        configs();
        deliveries();
        administration();
        sessions();
    }

    /** Creates a topic with one batch of the values 1 to 3. */
    private Uuid fill(String topic) throws Exception {
        Uuid id = admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .topicId(topic)
                .get();
        try (KafkaProducer<String, String> producer = clients.producer("linger.ms=60000")) {
            IntStream.rangeClosed(1, 3).forEach(i -> producer.send(new ProducerRecord<>(topic, "" + i)));
        }
        return id;
    }

    private void configs() throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "without-configs");
        admin.describeConfigs(List.of(group)).all().get().get(group).entries().stream()
                .filter(entry ->
                        entry.name().startsWith("share.") || entry.name().startsWith("errors."))
                .forEach(entry -> answers.put("group config " + entry.name(), entry.value()));
        for (String config : List.of(
                "share.none=1",
                "share.auto.offset.reset=none",
                "share.auto.offset.reset=by_duration:PT1H",
                "share.isolation.level=none",
                "share.delivery.count.limit=1",
                "share.delivery.count.limit=100",
                "share.record.lock.duration.ms=10",
                "share.record.lock.duration.ms=3600000")) {
            answers.see("set " + config, () -> ShareGroup.of(clients, "configured", config) != null);
        }
    }

    private void deliveries() throws Exception {
        fill("failing");
        ShareGroup group = ShareGroup.of(clients, "failing", "share.delivery.count.limit=2");
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            answers.see("first deliveries", () -> work(worker, 3, record -> AcknowledgeType.RELEASE));
            answers.see("the poll with a last delivery", () -> shown(poll(worker)));
        }
        fill("limited");
        try (KafkaShareConsumer<String, String> worker =
                ShareGroup.of(clients, "limited").worker(RECORD_LIMIT, "max.poll.records=2")) {
            answers.see("a poll with a record limit", () -> shown(poll(worker)));
            answers.see("the lock of a poll", worker::acquisitionLockTimeoutMs);
        }
    }

    private void administration() throws Exception {
        String name = "administered";
        TopicPartition partition = new TopicPartition(name, 0);
        fill(name);
        ShareGroup group = ShareGroup.of(clients, name);
        Callable<?> alter = () ->
                admin.alterShareGroupOffsets(name, Map.of(partition, 1L)).all().get();
        Callable<?> deleteOffsets =
                () -> admin.deleteShareGroupOffsets(name, Set.of(name)).all().get();
        Callable<?> delete = () -> admin.deleteShareGroups(List.of(name)).all().get();
        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            ShareGroup.accept(worker, 3);
            answers.see("describe a share group", () -> describe(name));
            answers.see("offsets of a share group after a commit", () -> group.offsets(admin));
            answers.see("move the offsets of a share group with a member", alter);
            answers.see("delete the offsets of a share group with a member", deleteOffsets);
            answers.see("delete a share group with a member", delete);
        }
        answers.see("describe an empty share group", () -> describe(name));
        answers.see(
                "list share groups",
                () -> admin.listGroups(ListGroupsOptions.forShareGroups()).all().get().stream()
                        .map(listed -> listed.groupId() + " " + listed.protocol() + " " + listed.groupState())
                        .sorted()
                        .toList());
        answers.see(
                "describe a share group as a consumer group",
                () -> admin.describeConsumerGroups(List.of(name)).all().get());
        answers.see(
                "commit an offset of a share group",
                () -> admin.alterConsumerGroupOffsets(name, Map.of(partition, new OffsetAndMetadata(0)))
                        .all()
                        .get());
        answers.see("move the offsets of an empty share group", alter);
        answers.see("offsets of a share group after a move", () -> group.offsets(admin));
        answers.see("delete the offsets of an empty share group", deleteOffsets);
        answers.see("offsets of a share group after their deletion", () -> group.offsets(admin));
        answers.see("delete an empty share group", delete);
        answers.see("describe an unknown share group", () -> describe(name));
        answers.see("delete the offsets of an unknown share group", deleteOffsets);
        answers.see(
                "offsets of an unknown share group",
                () -> admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                        .all()
                        .get());
        answers.see("move the offsets of an unknown share group", alter);
    }

    private String describe(String group) throws Exception {
        ShareGroupDescription described =
                admin.describeShareGroups(List.of(group)).all().get().get(group);
        return described.groupState() + ", members "
                + described.members().stream()
                        .map(member -> member.assignment().topicPartitions())
                        .toList();
    }

    private void sessions() throws Exception {
        Uuid topicId = fill("sessions");
        admin.alterShareGroupOffsets("sessions", Map.of(new TopicPartition("sessions", 0), 0L))
                .all()
                .get();
        String[] hostAndPort = clients.address().split(":", 2);
        InetSocketAddress broker = new InetSocketAddress(hostAndPort[0], Integer.parseInt(hostAndPort[1]));
        try (RawShareWorker ann = new RawShareWorker(broker, "sessions", "ann", topicId);
                RawShareWorker second = new RawShareWorker(broker, "sessions", "ann", topicId);
                RawShareWorker bob = new RawShareWorker(broker, "sessions", "bob", topicId)) {
            fetch("without a session", ann, ann.fetching(1));
            fetch("that closes no session", ann, ann.fetching(-1));
            fetch("that opens and acknowledges", ann, ann.acknowledging(0, 0, 0, ACCEPT));
            fetch("without a member", ann, ann.fetching(0).setMemberId(""));
            fetch("that renews and wants records", ann, ann.fetching(0).setIsRenewAck(true));
            answers.see("ShareAcknowledge that opens", () -> ann.acknowledge(0));
            answers.see("ShareFetch that opens", () -> ann.acquire(0));
            fetch("with a wrong epoch", ann, ann.fetching(5));
            fetch("of an unknown partition", bob, bob.fetching(0, 7));
            answers.see("accept the record of another", () -> bob.acknowledge(1, batch(0, 0, ACCEPT)));
            answers.see("accept on another connection", () -> second.acknowledge(1, batch(0, 0, ACCEPT)));
            answers.see("accept again", () -> ann.acknowledge(2, batch(0, 0, ACCEPT)));
            answers.see("accept what was not delivered", () -> ann.acknowledge(3, batch(9, 9, ACCEPT)));
            answers.see("acknowledge backwards", () -> ann.acknowledge(4, batch(2, 1, ACCEPT)));
            answers.see("acknowledge with an unknown type", () -> ann.acknowledge(5, batch(1, 1, 9)));
            answers.see("renew without saying so", () -> ann.acknowledge(6, batch(1, 1, 4)));
            answers.see("release", () -> ann.acknowledge(7, batch(1, 1, RELEASE)));
            answers.see("accept a released record", () -> ann.acknowledge(8, batch(1, 1, ACCEPT)));
            answers.see("accept behind an unfinished record", () -> ann.acknowledge(9, batch(2, 2, ACCEPT)));
            answers.see("accept again behind an unfinished record", () -> ann.acknowledge(10, batch(2, 2, ACCEPT)));
            answers.see("ShareFetch of a released record", () -> ann.acquire(11));
            answers.see("ShareAcknowledge that closes", () -> ann.acknowledge(-1, batch(1, 1, RELEASE)));
            answers.see("ShareFetch after a close", () -> ann.acquire(0));
        }
    }

    private void fetch(String which, RawShareWorker worker, ShareFetchRequestData request) throws IOException {
        var response = worker.fetch(request);
        answers.put(
                "ShareFetch " + which,
                Errors.forCode(response.errorCode()) + " "
                        + response.responses().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .map(partition -> Errors.forCode(partition.errorCode()))
                                .toList());
    }
}
