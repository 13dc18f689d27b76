package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka's administration client changes a cluster. It asks whichever broker it likes. */
@Timeout(120)
final class ClusterAdminTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path folder;

    private TestCluster cluster;
    private Admin admin;

    @BeforeEach
    void startCluster() {
        cluster = new TestCluster(folder, 4, Map.of("auto.leader.rebalance.enable", "false"));
        cluster.start(1, 2, 3, 4);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    @AfterEach
    void stopCluster() {
        admin.close();
        cluster.close();
    }

    private void create(Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(replicas)))))
                .all()
                .get();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "key", "value")).get();
        }
    }

    private PartitionImage orders() {
        return cluster.quorum().image().existing("orders").replicas().get(0);
    }

    private void reassign(Integer... target) throws Exception {
        admin.alterPartitionReassignments(Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(target)))))
                .all()
                .get();
    }

    @Test
    void aFollowerDescribesTheSameProducersAsTheLeader() throws Exception {
        create(3, 1);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, 1234L, "key", "value"))
                    .get();
        }

        assertThat(producersAt(3))
                .hasSize(2)
                .extracting(ProducerState::lastTimestamp)
                .endsWith(1234L);
        await().atMost(LIMIT).ignoreExceptions().until(() -> producersAt(1).equals(producersAt(3)));
        assertThatThrownBy(() -> producersAt(2)).hasCauseInstanceOf(NotLeaderOrFollowerException.class);
        try (RawClient follower = new RawClient(cluster.broker(1).address())) {
            assertThat(follower.call("describeProducers", "{partitions:[{topic:'orders',partition:-1}]}")
                            .result()
                            .at("/partitions/0/error/code")
                            .asInt())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
    }

    private List<ProducerState> producersAt(int broker) throws Exception {
        return admin.describeProducers(List.of(ORDERS), new DescribeProducersOptions().brokerId(broker))
                .partitionResult(ORDERS)
                .get()
                .activeProducers();
    }

    @Test
    void aTopicGetsTheReplicasThatItsCreatorChose() throws Exception {
        create(3, 1);

        assertThat(orders().replicas()).containsExactly(3, 1);
        assertThat(orders().leader()).isEqualTo(3);
        assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("lost", Map.of(0, List.of(1, 9)))))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
    }

    @Test
    void newPartitionsGetTheReplicasThatTheAdministratorChose() throws Exception {
        create(3, 1);

        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3, List.of(List.of(2, 4), List.of(4, 3)))))
                .all()
                .get();

        assertThat(cluster.quorum().image().existing("orders").replicas())
                .extracting(PartitionImage::replicas)
                .containsExactly(List.of(3, 1), List.of(2, 4), List.of(4, 3));
        assertThatThrownBy(() -> admin.createPartitions(
                                Map.of("orders", NewPartitions.increaseTo(4, List.of(List.of(1, 9)))))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
    }

    /** The client repeats the request because the broker that it asked first has died before it answered. */
    @Test
    void aTopicWithAChosenIdIsCreatedOnceThoughTwoBrokersAreAsked() throws Exception {
        String id = "WrwUkTc9SXSd0ELmEDmc1A";
        CreateTopics.Topic topic = new CreateTopics.Topic("orders", 1, -1, Map.of(), List.of(), Optional.of(id));

        for (int broker = 1; broker <= 2; broker++) {
            try (io.minikafka.it.clients.Admin client =
                    new io.minikafka.it.clients.Admin(TestBroker.addressOf(cluster.broker(broker)))) {
                CreateTopics.Created created = client.call(new CreateTopics.Request(List.of(topic), false))
                        .topics
                        .get(0);
                assertThat(created.error).isEmpty();
                assertThat(created.topicId).contains(id);
            }
        }
    }

    @Test
    void aPartitionMovesToOtherBrokers() throws Exception {
        create(1, 2);

        reassign(3, 4);

        cluster.awaitEverywhere(() -> !orders().isMoving());
        assertThat(orders().replicas()).containsExactly(3, 4);
        assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
        assertThatThrownBy(() -> admin.alterPartitionReassignments(
                                Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(3)))),
                                new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(false))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        assertThatThrownBy(() -> reassign(3, 9)).hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
        assertThatThrownBy(() -> admin.alterPartitionReassignments(Map.of(ORDERS, Optional.empty()))
                        .all()
                        .get())
                .hasCauseInstanceOf(NoReassignmentInProgressException.class);
    }

    @Test
    void theFirstReplicaLeadsAgainWhenAnAdministratorWantsIt() throws Exception {
        create(1, 2, 3);
        cluster.stop(1);
        cluster.awaitEverywhere(() -> orders().leader() == 2);
        cluster.start(1);

        Map<TopicPartition, Optional<Throwable>> elected = admin.electLeaders(ElectionType.PREFERRED, Set.of(ORDERS))
                .partitions()
                .get();

        assertThat(elected).containsExactly(Map.entry(ORDERS, Optional.empty()));
        assertThat(orders().leader()).isEqualTo(1);
        assertThat(admin.electLeaders(ElectionType.PREFERRED, Set.of(ORDERS))
                        .partitions()
                        .get()
                        .get(ORDERS))
                .get()
                .isInstanceOf(ElectionNotNeededException.class);
        assertThat(admin.electLeaders(ElectionType.UNCLEAN, null).partitions().get())
                .isEmpty();
    }

    @Test
    void aBrokerLeavesWhenItsPartitionsHaveMoved() throws Exception {
        create(4, 1, 2);

        admin.unregisterBroker(4).all().get();

        cluster.awaitEverywhere(() -> !cluster.quorum().image().brokers().containsKey(4));
        assertThat(orders().replicas()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(orders().isr()).hasSize(3);
        assertThatThrownBy(() -> admin.unregisterBroker(4).all().get())
                .hasCauseInstanceOf(BrokerIdNotRegisteredException.class);
    }

    @Test
    void aDeadBrokerWithTheLastReplicaStays() throws Exception {
        create(4);
        cluster.stop(4);
        cluster.awaitState(4, BrokerImage.State.FENCED);

        assertThatThrownBy(() -> admin.unregisterBroker(4).all().get())
                .hasMessageContainingAll("only complete replica of orders-0", "cluster remove 4 --lose-data");
    }

    @Test
    void aDeadBrokerLeavesToo() throws Exception {
        create(4, 1, 2);
        cluster.stop(4);
        cluster.awaitState(4, BrokerImage.State.FENCED);

        admin.unregisterBroker(4).all().get();

        cluster.awaitEverywhere(() -> !cluster.quorum().image().brokers().containsKey(4));
        assertThat(orders().replicas()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aTransactionIsAbortedThroughAnyOfItsPartitions() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3)))))
                .all()
                .get();
        for (int partition = 0; partition < 3; partition++) {
            TopicPartition id = new TopicPartition("orders", partition);
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "hangs"),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", partition, "key", "value"))
                        .get();
                ProducerState open =
                        admin.describeProducers(List.of(id)).partitionResult(id).get().activeProducers().stream()
                                .filter(one ->
                                        one.currentTransactionStartOffset().isPresent())
                                .findFirst()
                                .orElseThrow();

                admin.abortTransaction(new AbortTransactionSpec(
                                id,
                                open.producerId(),
                                (short) open.producerEpoch(),
                                open.coordinatorEpoch().orElse(0)))
                        .all()
                        .get();

                await().atMost(LIMIT)
                        .until(() ->
                                admin
                                        .describeProducers(List.of(id))
                                        .partitionResult(id)
                                        .get()
                                        .activeProducers()
                                        .stream()
                                        .noneMatch(one -> one.currentTransactionStartOffset()
                                                .isPresent()));
                assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
            }
        }
    }

    @Test
    void theSettingsOfReplicasAreNumbersThatToolsUnderstand() throws Exception {
        create(1, 2, 3);
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "2");

        Map<ConfigResource, Config> configs =
                admin.describeConfigs(List.of(topic, broker)).all().get();

        assertThat(configs.get(topic).get("min.insync.replicas").value()).isEqualTo("2");
        assertThat(configs.get(broker).get("min.insync.replicas").value()).isEqualTo("2");
        assertThat(configs.get(broker).get("default.replication.factor").value())
                .isEqualTo("3");
    }
}
