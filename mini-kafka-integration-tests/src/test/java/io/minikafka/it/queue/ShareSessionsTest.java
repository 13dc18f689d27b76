package io.minikafka.it.queue;

import static io.minikafka.it.kafka.RawShareWorker.LONG_WAIT_MS;
import static io.minikafka.it.kafka.RawShareWorker.batch;
import static io.minikafka.it.kafka.RawShareWorker.partition;
import static org.apache.kafka.common.protocol.Errors.INVALID_RECORD_STATE;
import static org.apache.kafka.common.protocol.Errors.INVALID_REQUEST;
import static org.apache.kafka.common.protocol.Errors.INVALID_SHARE_SESSION_EPOCH;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.SHARE_SESSION_LIMIT_REACHED;
import static org.apache.kafka.common.protocol.Errors.SHARE_SESSION_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.kafka.KafkaTestBase;
import io.minikafka.it.kafka.RawShareWorker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ShareFetch and ShareAcknowledge, request by request. Partition 0 has a batch of three records. */
final class ShareSessionsTest extends KafkaTestBase {
    private static final int GAP = 0;
    private static final int ACCEPT = 1;
    private static final int RELEASE = 2;
    private static final int RENEW = 4;

    private RawClient rpc;
    private Uuid topicId;
    private RawShareWorker ann;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("group.share.max.share.sessions", "4", "group.share.record.lock.duration.ms", "600000");
    }

    @BeforeEach
    void fillTheQueue() throws IOException {
        rpc = new RawClient(broker().address());
        rpc.call("createTopics", "{topics:[{name:'jobs',partitions:2}]}").result();
        rpc.call("alterConfigs", "{groups:[{name:'workers',set:{'share.auto.offset.reset':'earliest'}}]}")
                .result();
        produce(0, "{value:'a'},{value:'b'},{value:'c'}");
        topicId = Uuid.fromString(broker().state().registry().topicId("jobs").orElseThrow());
        ann = worker("ann");
    }

    @AfterEach
    void disconnect() throws IOException {
        ann.close();
        rpc.close();
    }

    private void produce(int partition, String records) throws IOException {
        rpc.call("produce", "{partitions:[{topic:'jobs',partition:" + partition + ",records:[" + records + "]}]}")
                .result();
    }

    private RawShareWorker worker(String member) throws IOException {
        return new RawShareWorker(broker().address(), "workers", member, topicId);
    }

    @Test
    void epochsCountUpFromZeroAndMinusOneCloses() throws IOException {
        assertThat(ann.error(ann.fetching(1))).isEqualTo(SHARE_SESSION_NOT_FOUND);
        assertThat(ann.error(ann.fetching(-1))).isEqualTo(SHARE_SESSION_NOT_FOUND);
        assertThat(ann.acknowledge(0)).isEqualTo(INVALID_SHARE_SESSION_EPOCH);
        assertThat(ann.error(ann.acknowledging(0, 0, 0, ACCEPT))).isEqualTo(INVALID_REQUEST);

        assertThat(ann.error(ann.fetching(0))).isEqualTo(NONE);
        assertThat(ann.error(ann.fetching(2))).isEqualTo(INVALID_SHARE_SESSION_EPOCH);
        assertThat(ann.acknowledge(1)).isEqualTo(NONE);
        assertThat(ann.error(ann.fetching(2))).isEqualTo(NONE);

        assertThat(ann.acknowledge(-1)).isEqualTo(NONE);
        assertThat(ann.error(ann.fetching(3))).isEqualTo(SHARE_SESSION_NOT_FOUND);
    }

    @Test
    void batchSizeSplitsRangesBetweenBatchesButNotWithARecordLimit() throws IOException {
        for (String value : List.of("d", "e", "f")) {
            produce(0, "{value:'" + value + "'}");
        }

        assertThat(ann.acquire(ann.fetching(0, 0).setBatchSize(2))).containsExactly("0-2#1", "3-4#1", "5-5#1");
        assertThat(ann.acknowledge(1, batch(0, 5, RELEASE))).isEqualTo(NONE);
        assertThat(ann.acquire(ann.fetching(2, 0).setBatchSize(2).setShareAcquireMode((byte) 1)))
                .containsExactly("0-5#2");
    }

    @Test
    void markersComeOnceAsGapsAndAbortedRecordsNever() throws Exception {
        rpc.call("alterConfigs", "{groups:[{name:'workers',set:{'share.isolation.level':'read_committed'}}]}")
                .result();
        try (KafkaProducer<String, String> producer =
                new KafkaClients(bootstrapServers()).producer("transactional.id=jobs")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("jobs", 0, null, "aborted")).get();
            assertThat(ann.acquire(0)).containsExactly("0-2#1");
            producer.abortTransaction();
            assertThat(ann.acquire(1)).containsExactly("4-4#1");

            producer.beginTransaction();
            producer.send(new ProducerRecord<>("jobs", 0, null, "committed"));
            producer.commitTransaction();
            assertThat(ann.acquire(2)).containsExactly("5-6#1");
        }

        assertThat(ann.acknowledge(3, batch(0, 2, RELEASE), batch(4, 6, GAP, RELEASE, GAP)))
                .isEqualTo(NONE);
        assertThat(ann.acquire(4)).containsExactly("0-2#2", "5-5#2");
    }

    @Test
    void theLastRequestAcknowledgesBeforeTheOtherRecordsFail() throws IOException {
        assertThat(ann.acquire(0)).containsExactly("0-2#1");
        assertThat(partition(ann.fetch(ann.acknowledging(-1, 0, 0, ACCEPT))).acknowledgeErrorCode())
                .isZero();
        assertThat(ann.acquire(0)).containsExactly("1-2#2");
        assertThat(ann.acknowledge(-1, batch(1, 1, ACCEPT))).isEqualTo(NONE);
        assertThat(ann.acquire(0)).containsExactly("2-2#3");
    }

    @Test
    void anotherConnectionMayUseASessionWhichEndsWithItsOwn() throws IOException {
        assertThat(ann.acquire(0)).containsExactly("0-2#1");
        try (RawShareWorker second = worker("ann");
                RawShareWorker bob = worker("bob")) {
            assertThat(second.acknowledge(1, batch(0, 0, ACCEPT))).isEqualTo(NONE);
            assertThat(bob.error(bob.fetching(0))).isEqualTo(NONE);
            assertThat(bob.acknowledge(1, batch(1, 1, ACCEPT))).isEqualTo(INVALID_RECORD_STATE);

            ann.close();

            assertThat(bob.acquire(2)).containsExactly("1-2#2");
            assertThat(second.acknowledge(2)).isEqualTo(SHARE_SESSION_NOT_FOUND);
        }
    }

    @Test
    void aSessionThatIsOpenedAgainKeepsItsRecordsOnlyOnTheSameConnection() throws IOException {
        assertThat(ann.acquire(0)).containsExactly("0-2#1");
        assertThat(partition(ann.fetch(ann.fetching(0, 0))).acquiredRecords()).isEmpty();
        assertThat(ann.acknowledge(1, batch(0, 0, ACCEPT))).isEqualTo(NONE);

        try (RawShareWorker reconnected = worker("ann")) {
            assertThat(reconnected.acquire(0)).containsExactly("1-2#2");
        }
    }

    @Test
    void onlyTheFetchThatOpensASessionNamesPartitionsWithoutRecords() throws IOException {
        assertThat(ann.fetch(ann.fetching(0, 1)).responses())
                .flatMap(topic -> topic.partitions())
                .map(data -> data.partitionIndex() + " " + Errors.forCode(data.errorCode()))
                .containsExactly("1 NONE");

        assertThat(ann.fetch(ann.fetching(1)).responses()).isEmpty();
    }

    @Test
    void badAcknowledgementsChangeNothing() throws IOException {
        assertThat(ann.acquire(0)).containsExactly("0-2#1");
        int epoch = 1;
        for (AcknowledgementBatch bad : List.of(
                batch(2, 1, ACCEPT),
                batch(0, 1, ACCEPT),
                batch(1, 2),
                batch(1, 2, ACCEPT, ACCEPT, ACCEPT),
                batch(1, 2, 5),
                batch(1, 2, ACCEPT, -1),
                batch(1, 2, RENEW))) {
            assertThat(ann.acknowledge(epoch++, batch(0, 0, ACCEPT), bad))
                    .as("%s", bad)
                    .isEqualTo(INVALID_REQUEST);
        }
        int[] tooMany = IntStream.rangeClosed(0, 10_000).map(i -> 1 + i % 2).toArray();
        assertThat(ann.acknowledge(epoch++, batch(0, 10_000, tooMany))).isEqualTo(INVALID_REQUEST);
        assertThat(ann.acknowledge(epoch++, batch(0, Long.MAX_VALUE, ACCEPT))).isEqualTo(INVALID_RECORD_STATE);

        assertThat(ann.acknowledge(epoch++, batch(0, 2, RELEASE, RELEASE, ACCEPT)))
                .isEqualTo(NONE);
        assertThat(ann.acquire(epoch)).containsExactly("0-1#2");
    }

    @Test
    void badFetchesAreRefused() throws IOException {
        assertThat(List.of(
                        ann.error(ann.fetching(0).setGroupId(null)),
                        ann.error(ann.fetching(0).setMemberId("")),
                        ann.error(ann.fetching(0).setMemberId("m".repeat(37))),
                        ann.error(ann.fetching(0).setShareAcquireMode((byte) 2)),
                        ann.error(ann.fetching(0).setIsRenewAck(true))))
                .containsOnly(INVALID_REQUEST);
        assertThat(ann.error(ann.fetching(0).setGroupId("\n"))).isEqualTo(Errors.INVALID_GROUP_ID);
    }

    @Test
    void aFetchThatRenewsAcquiresNothing() throws IOException {
        assertThat(ann.acquire(0)).containsExactly("0-2#1");
        produce(0, "{value:'d'}");

        ShareFetchResponseData renewed = ann.fetch(ann.acknowledging(1, 0, 2, RENEW)
                .setIsRenewAck(true)
                .setMaxRecords(0)
                .setMaxBytes(0));

        assertThat(renewed.acquisitionLockTimeoutMs()).isEqualTo(600_000);
        assertThat(partition(renewed).acknowledgeErrorCode()).isZero();
        assertThat(partition(renewed).acquiredRecords()).isEmpty();
        assertThat(ann.acquire(2)).containsExactly("3-3#1");
    }

    @Test
    void aSessionRemembersItsPartitionsUntilTheyAreForgotten() throws IOException {
        assertThat(ann.fetch(ann.fetching(0, 0, 1, 7).setMaxRecords(0)).responses())
                .flatMap(topic -> topic.partitions())
                .map(data -> data.partitionIndex() + " " + Errors.forCode(data.errorCode()))
                .containsExactlyInAnyOrder("0 NONE", "1 NONE", "7 UNKNOWN_TOPIC_OR_PARTITION");
        produce(1, "{value:'d'}");

        ShareFetchResponseData response = ann.fetch(ann.fetching(1)
                .setMaxWaitMs(LONG_WAIT_MS)
                .setForgottenTopicsData(
                        List.of(new ForgottenTopic().setTopicId(topicId).setPartitions(List.of(0, 7)))));

        assertThat(response.responses().find(topicId).partitions())
                .singleElement()
                .satisfies(data -> {
                    assertThat(data.partitionIndex()).isEqualTo(1);
                    assertThat(ShareFetchResponse.recordsOrFail(data).records()).hasSize(1);
                });
    }

    @Test
    void eachPartitionGetsItsOwnRecordsWhenAcknowledgementsComeFirst() throws IOException {
        assertThat(ann.acquire(0)).containsExactly("0-2#1");
        produce(1, "{value:'d'},{value:'e'}");
        assertThat(partition(ann.fetch(ann.fetching(1, 1).setMaxWaitMs(LONG_WAIT_MS)))
                        .partitionIndex())
                .isEqualTo(1);

        for (int round = 0; round < 2; round++) { // each fetch begins at another partition
            produce(0, "{value:'f'}");
            produce(1, "{value:'g'},{value:'h'}");
            ShareFetchResponseData response =
                    ann.fetch(ann.acknowledging(2 + round, round, round, ACCEPT).setMaxWaitMs(LONG_WAIT_MS));

            assertThat(response.responses().find(topicId).partitions())
                    .hasSize(2)
                    .allSatisfy(data -> assertThat(
                                    ShareFetchResponse.recordsOrFail(data).records())
                            .hasSize(data.partitionIndex() + 1));
        }
    }

    @Test
    void oneAddressGetsHalfOfTheSessions() throws IOException {
        try (RawShareWorker bob = worker("bob")) {
            assertThat(ann.error(ann.fetching(0))).isEqualTo(NONE);
            assertThat(bob.error(bob.fetching(0))).isEqualTo(NONE);
            assertThat(bob.error(bob.fetching(0).setMemberId("eve"))).isEqualTo(SHARE_SESSION_LIMIT_REACHED);

            ann.close();

            await().until(() -> bob.error(bob.fetching(0).setMemberId("eve")) == NONE);
        }
    }

    @Test
    void aSessionWithTooManyPartitionsEnds() throws IOException {
        assertThat(ann.error(ann.fetching(0, IntStream.rangeClosed(0, 10_000).toArray())))
                .isEqualTo(SHARE_SESSION_LIMIT_REACHED);
        assertThat(ann.error(ann.fetching(1))).isEqualTo(SHARE_SESSION_NOT_FOUND);
    }

    @Test
    void recordsCountForTheQuotaOfConsumers() throws IOException {
        rpc.call("alterQuotas", "{changes:[{clientId:'raw',set:{consumer_byte_rate:1000}}]}")
                .result();
        produce(1, "{value:'" + "x".repeat(50_000) + "'}");

        assertThat(ann.fetch(ann.fetching(0, 1).setMaxWaitMs(LONG_WAIT_MS)).throttleTimeMs())
                .isPositive();
    }
}
