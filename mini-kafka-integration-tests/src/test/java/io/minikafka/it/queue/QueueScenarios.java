package io.minikafka.it.queue;

import static io.minikafka.it.queue.TestQueue.eventually;
import static io.minikafka.it.queue.TestQueue.jobs;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.queue.TestQueue.Job;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What queues promise while their brokers run, on one broker and in a cluster alike. */
@Timeout(90)
abstract class QueueScenarios {
    private static final String DEAD_LETTERS = "'errors.deadletterqueue.topic.name':'dlq.$'";
    private static final String TAKES_DEAD_LETTERS = "'errors.deadletterqueue.group.enable':'true'";

    private TestQueue queue;

    /** A queue with a new name, at the broker that will lead it. */
    abstract TestQueue newQueue() throws IOException;

    /** How a topic gets so many partitions at that broker. */
    abstract String here(int partitions);

    /** How it gets one partition at another broker, if there is one. */
    abstract String elsewhere();

    private void create(String groupConfigs) throws IOException {
        queue = newQueue();
        queue.create(here(1), "", groupConfigs);
    }

    @AfterEach
    final void closeConnections() throws IOException {
        queue.close();
    }

    private void createDeadLetterTopic(String configs) throws IOException {
        queue.call("createTopics", "{topics:[{name:'dlq.$'," + elsewhere() + ",configs:{" + configs + "}}]}");
    }

    private JsonNode deadLetters() throws IOException {
        return queue.call("fetch", "{maxWaitMs:0,format:'json',partitions:[{topic:'dlq.$',partition:0,offset:0}]}")
                .at("/partitions/0/records");
    }

    @Test
    void eachRecordGoesToOneWorkerUntilItIsAccepted() throws IOException {
        create("");
        queue.produce("a", "b", "c");

        List<Job> first = queue.receive(2);
        List<Job> second = queue.receive(2);
        queue.awaitDescribed("held:3", "lag:3");
        queue.acknowledge("release", first.subList(0, 1));
        queue.acknowledge("accept", List.of(first.get(1), second.get(0)));

        assertThat(first).hasToString("[a#1, b#1]");
        assertThat(second).hasToString("[c#1]");
        assertThat(queue.receiveNow(9)).hasToString("[a#2]");
        assertThat(queue.tryTo("accept", first.subList(0, 1), "")).isEqualTo(121);
        assertThat(queue.tryTo("accept", second, "")).isZero();
        queue.awaitDescribed("held:1", "lag:1", "startOffset:0");
    }

    @Test
    void aNewGroupBeginsBehindTheRecordsBeforeItsFirstResponse() throws IOException {
        create("'share.auto.offset.reset':'latest'");
        queue.produce("old");

        assertThat(queue.receiveNow(9)).isEmpty();
        queue.produce("new");

        assertThat(queue.receive(9)).hasToString("[new#1]");
    }

    @Test
    void aNewGroupCanBeginSomeTimeAgo() throws IOException {
        create("'share.auto.offset.reset':'by_duration:PT1H'");
        queue.produceRecords("{value:'old',timestamp:" + (System.currentTimeMillis() - 7_200_000) + "},{value:'new'}");

        assertThat(queue.receive(9)).hasToString("[new#1]");
    }

    @Test
    void waitingWorkersAreServedInTheOrderOfTheirArrival() throws IOException {
        create("");
        queue.receiveNow(1);
        RawClient workers = queue.connect();
        String asking = queue.asking("maxWaitMs:25000,untilDisconnect:true");
        workers.call("receive", queue.asking("maxWaitMs:0,untilDisconnect:true"))
                .result();
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ids.add(workers.send("receive", asking));
        }
        workers.call("receive", queue.asking("maxWaitMs:0,untilDisconnect:true"))
                .result(); // the others wait now

        queue.produce("a", "b", "c");

        List<Job> received = new ArrayList<>();
        for (long id : ids) {
            received.addAll(jobs(workers.await(id).result()));
        }
        assertThat(received).hasToString("[a#1, b#1, c#1]");
    }

    @Test
    void eachFetchBeginsAtAnotherPartition() throws IOException {
        queue = newQueue();
        queue.create(here(3), "", "");
        for (int partition = 0; partition < 3; partition++) {
            queue.call(
                    "produce",
                    "{acks:'all',partitions:[{topic:'$',partition:" + partition
                            + ",records:[{value:'a'},{value:'b'},{value:'c'}]}]}");
        }
        List<Job> all = new ArrayList<>();
        while (all.size() < 9) {
            all.addAll(queue.receive(9));
        }
        queue.acknowledge("release", all);

        List<Job> received = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            received.addAll(queue.receive(1));
        }

        assertThat(received).extracting(Job::partition).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void theRecordsOfAWorkerThatDisconnectsFailAtOnce() throws IOException {
        create("");
        queue.produce("a");
        RawClient worker = queue.connect();
        assertThat(jobs(worker.call("receive", queue.asking("maxWaitMs:25000,untilDisconnect:true"))
                        .result()))
                .hasSize(1);

        worker.close();

        assertThat(queue.receive(1)).hasToString("[a#2]");
    }

    @Test
    void theRecordsOfAWorkerThatHangsFailWhenTheirLockEndsAndTheLastDeliveryComesAlone() throws IOException {
        create("'share.record.lock.duration.ms':'100','share.delivery.count.limit':'2'");
        queue.produce("a", "b");

        assertThat(queue.receive(2)).hasToString("[a#1, b#1]");
        assertThat(queue.receive(2)).hasToString("[a#2]");
        assertThat(queue.receive(2)).hasToString("[b#2]");

        queue.awaitDescribed("deadLettered:2", "lag:0");
    }

    @Test
    void aLastDeliveryIsRepeatedIfItsWorkerLeavesWithOtherRecords() throws IOException {
        create("'share.delivery.count.limit':'2'");
        queue.produce("good", "crash", "later");
        queue.acknowledge("release", queue.receive(1));
        String asking = queue.asking("maxWaitMs:25000,untilDisconnect:true");
        try (RawClient worker = queue.connect()) {
            assertThat(jobs(worker.call("receive", asking).result())).hasToString("[good#2]");
            assertThat(jobs(worker.call("receive", asking).result())).hasToString("[crash#1]");
            queue.awaitDescribed("held:2");
        }
        queue.awaitDescribed("held:0");

        try (RawClient worker = queue.connect()) {
            assertThat(jobs(worker.call("receive", asking).result())).hasToString("[good#3]");
            assertThat(jobs(worker.call("receive", queue.asking("maxWaitMs:0,untilDisconnect:true"))
                            .result()))
                    .isEmpty();
            assertThat(queue.receive(1)).hasToString("[crash#2]");
        }
        queue.awaitDescribed("deadLettered:1");
    }

    @Test
    void recordsThatDoNotFitIntoTheResponseGoBackWithoutAFailure() throws IOException {
        create("");
        queue.produce("a".repeat(200_000), "b".repeat(200_000));

        assertThat(queue.receive(2)).extracting(Job::offset).containsExactly(0L);

        assertThat(queue.receive(2)).extracting(Job::deliveryCount).containsExactly(1);
    }

    @Test
    void aResponseHasOnlyTheBatchesOfItsRecords() throws IOException {
        create("");
        for (String value : List.of("a", "b", "c")) {
            queue.produce(value.repeat(1000));
        }
        queue.receive(1);

        RawClient.Answer answer =
                queue.client().call("receive", queue.asking("maxWaitMs:25000,format:'batches',untilDisconnect:true"));

        assertThat(answer.attachment().length).isBetween(1000, 1100);
        assertThat(answer.result().at("/partitions/0/acquired"))
                .hasToString("[{\"first\":1,\"last\":1,\"deliveryCount\":1}]");
    }

    @Test
    void markersAndAbortedBatchesAreFinishedByTheBroker() throws IOException {
        for (String more : List.of("", ",'share.ordering':'key'")) {
            create("'share.isolation.level':'read_committed'" + more);
            transaction("aborted", false);
            transaction("committed", true);

            List<Job> received = queue.receive(9);
            queue.acknowledge("accept", received);

            assertThat(received).hasToString("[committed#1]");
            eventually(() -> {
                assertThat(queue.receiveNow(9)).isEmpty();
                assertThat(queue.call("describeQueues", "{forward:true,groups:['$']}")
                                .findPath("startOffset")
                                .asLong())
                        .isEqualTo(4);
            });
            queue.close();
        }
    }

    /** Nobody has configured its group. */
    private void createPlain(String topicConfigs) throws IOException {
        queue = newQueue();
        queue.call("createTopics", "{topics:[{name:'$'," + here(1) + ",configs:{" + topicConfigs + "}}]}");
    }

    @Test
    void aPlainGroupGetsTheCommittedBacklogAndSaysWhereItWaits() throws IOException {
        createPlain("");
        transaction("aborted", false);
        queue.produce("first");

        transaction("second", true, () -> {
            assertThat(queue.receive(9)).hasToString("[first#1]");
            queue.awaitDescribed("setting:share.isolation.level,offset:3");
        });

        assertThat(queue.receive(9)).hasToString("[second#1]");
    }

    @Test
    void aPlainGroupGetsItsDeadLetterTopicWhenItNeedsOne() throws IOException {
        createPlain("");
        queue.produce("bad");

        queue.acknowledge("reject", queue.receive(1));

        queue.awaitDescribed("deadLettered:1", "dropped:0");
        eventually(() -> assertThat(queue.call(
                                "fetch",
                                "{forward:true,maxWaitMs:0,format:'json',partitions:[{topic:'dlq.$',partition:0,offset:0}]}")
                        .toString())
                .contains("bad"));
        eventually(() -> assertThat(queue.call("settleDeadLetters", "{groupId:'$',action:'list'}")
                        .get("records")
                        .asInt())
                .isOne());
    }

    @Test
    void aPlainGroupLeavesAnOrdinaryTopicOfThatNameAlone() throws IOException {
        createPlain("");
        queue.call("createTopics", "{topics:[{name:'dlq.$',configs:{'retention.ms':'60000'}," + here(1) + "}]}");
        queue.produce("bad");

        queue.acknowledge("reject", queue.receive(1));

        queue.awaitDescribed("deadLettered:1", "dropped:0");
        eventually(() -> assertThat(queue.call(
                                "fetch",
                                "{forward:true,maxWaitMs:0,format:'json',partitions:[{topic:'dlq.$-2',partition:0,offset:0}]}")
                        .toString())
                .contains("bad"));
    }

    @Test
    void aGroupLearnsWhereAnAddedPartitionStartsNow() throws IOException {
        createPlain("");
        String replicas = here(1).startsWith("replicas") ? "," + here(1) : "";
        eventually(() ->
                queue.call("offsetCommit", "{forward:true,groupId:'$',partitions:[{topic:'$',partition:0,offset:0}]}"));
        queue.call("createPartitions", "{topics:[{name:'$',partitions:2" + replicas + "}]}");
        eventually(() -> queue.call(
                "produce",
                "{forward:true,partitions:[{topic:'$',partition:1,records:[{value:'a'},{value:'b'},{value:'c'}]}]}"));

        queue.call("deleteRecords", "{forward:true,partitions:[{topic:'$',partition:1,offset:2}]}");

        String asked = "{forward:true,groupId:'$',partitions:[{topic:'$',partition:0},{topic:'$',partition:1}]}";
        eventually(() -> assertThat(queue.call("offsetFetch", asked).findValuesAsText("offset"))
                .containsExactly("0", "2"));
    }

    @Test
    void anEmptyDeadLetterTopicDropsTheRecords() throws IOException {
        create("'errors.deadletterqueue.topic.name':''");
        queue.produce("bad");

        queue.acknowledge("reject", queue.receive(1));

        queue.awaitDescribed("deadLettered:0", "dropped:1");
    }

    private void transaction(String value, boolean commits) throws IOException {
        transaction(value, commits, () -> {});
    }

    private void transaction(String value, boolean commits, Runnable whileOpen) throws IOException {
        String finding = "{keyType:'transaction',key:'$'}";
        eventually(() -> queue.call("findCoordinator", finding));
        int port = queue.call("findCoordinator", finding).get("port").asInt();
        try (TestQueue coordinator =
                new TestQueue(queue.name, new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            AtomicReference<JsonNode> id = new AtomicReference<>();
            eventually(() -> id.set(coordinator.call("initProducerId", "{transactionalId:'$'}")));
            String producer = "transactionalId:'$',producerId:" + id.get().get("producerId") + ",producerEpoch:"
                    + id.get().get("producerEpoch");
            String partitions = "partitions:[{topic:'$',partition:0,baseSequence:0,records:[{value:'" + value + "'}]}]";
            eventually(() -> queue.call("produce", "{acks:'all'," + producer + "," + partitions + "}"));
            whileOpen.run();
            eventually(() -> coordinator.call("endTxn", "{" + producer + ",committed:" + commits + "}"));
        }
    }

    @Test
    void aRecordWaitsForTheEarlierOnesOfItsKeyAlsoThroughTheirFailures() throws IOException {
        create("'share.ordering':'key'");
        queue.produceRecords("{key:'a',value:'a1'},{key:'a',value:'a2'},{key:'b',value:'b1'},{value:'none'}");

        List<Job> first = queue.receiveNow(9);
        queue.awaitDescribed("waitingKey:1");
        queue.acknowledge("release", first.subList(0, 1));
        List<Job> again = queue.receiveNow(9);
        queue.acknowledge("accept", again);

        assertThat(first).hasToString("[a1#1, b1#1, none#1]");
        assertThat(again).hasToString("[a1#2]");
        assertThat(queue.receiveNow(9)).hasToString("[a2#1]");
    }

    @Test
    void laterRecordsPassDelayedOnesAndAnUnreadableDelayIsNeverDelivered() throws IOException {
        create("'share.delay.enable':'true'");
        queue.produceRecords("{value:'hour',headers:[{key:'x-delay',value:'3600000'}]},"
                + "{value:'far',headers:[{key:'x-deliver-at',value:'2999-01-01T00:00:00Z'}]},"
                + "{value:'bad',headers:[{key:'x-delay',value:'soon'}]},{value:'now'}");

        assertThat(queue.receiveNow(9)).hasToString("[now#1]");
        queue.produceRecords("{value:'soon',headers:[{key:'x-delay',value:'50'}]}");

        assertThat(queue.receive(9)).hasToString("[soon#1]");
        queue.awaitDescribed("waitingDelay:2", "unreadableDelays:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "key"})
    void aDelayIsWaitedForOrMakesADeadLetterThatARedriveDoesNotRunEarly(String ordering) throws IOException {
        create("'share.delay.enable':'true','share.ordering':'" + ordering + "'");
        createDeadLetterTopic(TAKES_DEAD_LETTERS);
        queue.configure(DEAD_LETTERS);
        queue.produceRecords("{value:'a',headers:[{key:'x-delay',value:'1h'}]},"
                + "{value:'b',headers:[{key:'x-delay',value:'0'},{key:'X-Delay',value:'PT1H'}]},"
                + "{value:'c',headers:[{key:'x-delay',value:'3600000.0'}]},"
                + "{key:'k',value:'d',headers:[{key:'x-deliver-at',value:'2130-01-31T12:00:00'}]},"
                + "{key:'k',value:'e',headers:[{key:'x-deliver-at',value:'1896091200'}]},{key:'k',value:'now'}");

        List<Job> due = queue.receive(9);
        assertThat(due).hasToString("[now#1]");
        queue.acknowledge("accept", due);
        queue.awaitDescribed("waitingDelay:3", "deadLettered:2", "dead:0");
        assertThat(deadLetters().toString())
                .contains("x-deliver-at is '2130-01-31T12:00:00'", "x-deliver-at is '1896091200'", "not seconds");

        queue.call("settleDeadLetters", "{groupId:'$',action:'retry'}");

        queue.awaitDescribed("waitingDelay:3", "deadLettered:4");
        assertThat(queue.receiveNow(9)).isEmpty();
    }

    @Test
    void turningDelaysOffLoadsTheQueueAgain() throws IOException {
        create("'share.delay.enable':'true'");
        queue.produceRecords("{value:'hour',headers:[{key:'x-delay',value:'3600000'}]}");
        assertThat(queue.receiveNow(9)).isEmpty();

        queue.configure("'share.delay.enable':'false'");

        assertThat(queue.receive(9)).hasToString("[hour#1]");
    }

    @Test
    void aRejectedRecordIsCopiedWithItsKeyAndHeadersAndThenFinished() throws IOException {
        create("");
        createDeadLetterTopic(TAKES_DEAD_LETTERS);
        queue.configure(DEAD_LETTERS);
        queue.produceRecords("{value:'good'},{key:'k',value:'bad',headers:[{key:'h',value:'1'}]}");
        List<Job> received = queue.receive(9);

        queue.acknowledge("accept", received.subList(0, 1));
        assertThat(queue.tryTo("reject", received.subList(1, 2), "reason:'no address',"))
                .isZero();

        queue.awaitDescribed("deadLettered:1", "lag:0");
        assertThat(deadLetters()).hasSize(1);
        JsonNode copy = deadLetters().get(0);
        assertThat(copy.get("key").asText() + "=" + copy.get("value").asText()).isEqualTo("k=bad");
        assertThat(copy.get("headers").findValuesAsText("key"))
                .containsExactly(
                        "h",
                        "__dlq.errors.topic",
                        "__dlq.errors.partition",
                        "__dlq.errors.offset",
                        "__dlq.errors.group",
                        "__dlq.errors.delivery.count",
                        "__dlq.errors.message");
        assertThat(copy.get("headers").findValuesAsText("value"))
                .containsExactly("1", queue.name, "0", "1", queue.name, "1", "no address");
    }

    @Test
    void aDeadRecordStaysUntilItsTopicTakesDeadLettersAndThenHasNoSizeLimit() throws IOException {
        create("");
        createDeadLetterTopic(TAKES_DEAD_LETTERS);
        queue.configure(DEAD_LETTERS);
        queue.call("deleteTopics", "{topics:['dlq.$']}");
        queue.produce("x".repeat(2000), "small");

        queue.acknowledge("reject", queue.receive(9));

        queue.awaitDescribed("dead:2", "lag:2", "does not exist");
        createDeadLetterTopic("'max.message.bytes':'1000'");
        queue.awaitDescribed("dead:2", "needs errors.deadletterqueue.group.enable=true");
        queue.call("alterConfigs", "{topics:[{name:'dlq.$',set:{" + TAKES_DEAD_LETTERS + "}}]}");
        queue.awaitDescribed("deadLettered:2", "lag:0", "deadLetterError:null");
        assertThat(deadLetters()).hasSize(2);
    }

    @Test
    void aPurgeKeepsTheDeadRecordsThatAreNotCopiedYet() throws IOException {
        create("");
        createDeadLetterTopic(TAKES_DEAD_LETTERS);
        queue.configure(DEAD_LETTERS);
        queue.call("deleteTopics", "{topics:['dlq.$']}");
        queue.produce("held", "dead", "ready");
        queue.acknowledge("reject", queue.receive(2).subList(1, 2));
        queue.awaitDescribed("dead:1", "lag:3", "does not exist");

        queue.call("alterOffsets", "{forward:true,groupId:'$',partitions:[{topic:'$',partition:0,to:'purge'}]}");

        queue.awaitDescribed("startOffset:1", "lag:1", "dead:1", "held:0", "ready:0");
        createDeadLetterTopic(TAKES_DEAD_LETTERS);
        queue.produce("new");
        assertThat(queue.receive(9)).hasToString("[new#1]");
        queue.awaitDescribed("startOffset:3", "lag:1", "deadLettered:1");
        assertThat(deadLetters())
                .singleElement()
                .satisfies(letter -> assertThat(letter.get("value").asText()).isEqualTo("dead"));
    }

    @Test
    void manyLargeDeadRecordsAreAllCopiedOnceInTheirOrder() throws IOException {
        create("");
        createDeadLetterTopic(TAKES_DEAD_LETTERS);
        queue.configure(DEAD_LETTERS);
        for (int batch = 0; batch < 5; batch++) {
            queue.produce(
                    IntStream.range(0, 50).mapToObj(i -> "x".repeat(10_000)).toArray(String[]::new));
        }
        List<Job> all = new ArrayList<>();
        while (all.size() < 250) {
            all.addAll(queue.receive(250));
        }

        queue.acknowledge("reject", all);

        queue.awaitDescribed("deadLettered:250", "lag:0");
        JsonNode last =
                queue.call("fetch", "{maxWaitMs:0,format:'json',partitions:[{topic:'dlq.$',partition:0,offset:249}]}");
        assertThat(last.at("/partitions/0/records")).hasSize(1);
        assertThat(last.at("/partitions/0/records/0/headers/2/value").asText()).isEqualTo("249");
    }

    @Test
    void deletedRecordsCountAsExpiredAndTheirAcknowledgementSucceeds() throws IOException {
        create("");
        queue.produce("held", "new", "kept");
        List<Job> held = queue.receive(1);

        queue.call("deleteRecords", "{partitions:[{topic:'$',partition:0,offset:2}]}");

        assertThat(queue.receive(9)).hasToString("[kept#1]");
        queue.acknowledge("accept", held);
        queue.awaitDescribed("expired:2", "lag:1");
    }

    @Test
    void aWaitingWorkerLearnsThatItsTopicIsDeletedAndANewOneBeginsAnew() throws IOException {
        create("");
        queue.produce("a");
        queue.acknowledge("accept", queue.receive(1));
        RawClient worker = queue.connect();
        long waiting = worker.send("receive", queue.asking("maxWaitMs:25000"));
        worker.call("receive", queue.asking("maxWaitMs:0")).result();

        queue.call("deleteTopics", "{topics:['$']}");

        assertThat(worker.await(waiting)
                        .envelope()
                        .findPath("error")
                        .path("code")
                        .asInt())
                .isIn(3, 100);
        queue.create(here(1), "", "").produce("b");
        assertThat(queue.receive(1)).hasToString("[b#1]");
    }

    @Test
    void theNextWorkerAfterAResetGetsTheRecordsFromThere() throws IOException {
        create("");
        queue.produce("a", "b", "c");
        queue.acknowledge("accept", queue.receive(2));

        queue.call(
                "alterOffsets",
                "{forward:true,groupId:'$',share:true,partitions:[{topic:'$',partition:0,to:'earliest'}]}");

        assertThat(queue.receiveNow(9)).hasToString("[a#1, b#1, c#1]");
    }

    @Test
    void anAcknowledgementForAMisspeltGroupFailsAndCreatesNothing() throws IOException {
        create("");
        queue.produce("a");
        String receipt = queue.receive(1).get(0).receipt();

        JsonNode result = queue.client()
                .call("acknowledge", "{group:'misspelt',accept:['" + receipt + "']}")
                .result();

        assertThat(result.at("/receipts/0/error/code").asInt()).isEqualTo(121);
        assertThat(queue.client()
                        .call("describeQueues", "{forward:true,groups:['misspelt']}")
                        .result()
                        .at("/groups/0/error/code")
                        .asInt())
                .isEqualTo(69);
    }

    @Test
    void atTheLockLimitFetchesWaitAndAHeldRecordHoldsUpNoOthers() throws IOException {
        create("'share.partition.max.record.locks':'2'");
        queue.produce("a", "b", "c", "d");

        List<Job> first = queue.receive(9);
        assertThat(queue.receiveNow(9)).isEmpty();
        queue.awaitDescribed("setting:share.partition.max.record.locks,offset:0");
        queue.acknowledge("accept", first.subList(1, 2));
        List<Job> next = queue.receive(9);
        queue.acknowledge("accept", next);

        assertThat(first).hasToString("[a#1, b#1]");
        assertThat(next).hasToString("[c#1]");
        assertThat(queue.receive(9)).hasToString("[d#1]");
    }

    @Test
    void atTheLimitOfWaitingRecordsNoNewOneIsRead() throws IOException {
        create("'share.delay.enable':'true','share.partition.max.waiting.records':'3'");
        queue.produceRecords("{value:'hour',headers:[{key:'x-delay',value:'3600000'}]},".repeat(3) + "{value:'due'}");

        assertThat(queue.receiveNow(9)).isEmpty();
        queue.awaitDescribed("waitingDelay:3", "setting:share.partition.max.waiting.records");
        queue.configure("'share.partition.max.waiting.records':'4'");

        assertThat(queue.receive(9)).hasToString("[due#1]");
    }

    @Test
    void changesThatAreTooLargeForOneWriteAreAllStored() throws IOException {
        create("'share.delay.enable':'true'");
        for (int batch = 0; batch < 3; batch++) {
            queue.produceRecords(IntStream.range(0, 5000)
                    .mapToObj(i -> "{value:null,headers:[{key:'x-delay',value:'" + (3_600_000 + i) + "'}]}")
                    .collect(Collectors.joining(",")));
        }
        queue.produce("due");

        queue.acknowledge("accept", queue.receive(9));

        queue.awaitDescribed("waitingDelay:15000", "lag:15000", "ready:0");
    }

    @Test
    void aRequestAcknowledgesAtMostTenThousandRanges() throws IOException {
        create("");
        queue.produce("a");
        List<Job> held = queue.receive(1);
        String topicId =
                queue.call("metadata", "{topics:['$']}").at("/topics/0/topicId").asText();
        String ranges = IntStream.rangeClosed(0, 10_000)
                .mapToObj(i -> "{first:" + i + ",last:" + i + ",type:'accept'}")
                .collect(Collectors.joining(","));

        RawClient.Answer answer = queue.client()
                .call(
                        "acknowledge",
                        "{group:'" + queue.name + "',partitions:[{topic:'" + queue.name + "',partition:0,topicId:'"
                                + topicId + "',ranges:[" + ranges + "]}]}");

        assertThat(answer.code()).isEqualTo(42);
        queue.acknowledge("accept", held);
    }
}
