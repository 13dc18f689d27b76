package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.Receive;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.serialization.StringDeserializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShareConsumerTest extends ShareConsumerTestBase {
    @Test
    void theNextPollAcceptsInOneRangeAndDoesNotWaitForTheResponse() {
        silent = true;
        start("implicit", 0, 499);
        offer(500, 501);

        assertThat(poll()).hasSize(500).allMatch(job -> job.deliveryCount().equals(Optional.of((short) 2)));
        List<ConsumerRecord<String, String>> next = poll();

        assertThat(next).extracting(ConsumerRecord::value).containsExactly("job 500", "job 501");
        assertThat(acknowledged).containsExactly("0-499 accept");
        assertThat(worker.acquisitionLockTimeoutMs()).contains(600_000);
        assertThat(receives.get(0).format).isEqualTo(Receive.Format.WHOLE_BATCHES);
        assertThatThrownBy(() -> worker.acknowledge(next.get(0))).hasMessageContaining("mode=explicit");
        assertThat(worker.commitSync(Duration.ZERO).get(JOBS).map(BrokerException::code))
                .contains(ErrorCode.REQUEST_TIMED_OUT);
    }

    @ParameterizedTest
    @CsvSource({
        "3, poll, 0-2 accept; 3-3 release; 4-99 release UNTRIED",
        "99, poll, 0-98 accept; 99-99 release",
        "100, poll, 0-99 accept",
        "3, commit, 0-99 accept",
        "3, close, 0-3 release; 4-99 release UNTRIED",
        "3, unsubscribe, 0-3 release; 4-99 release UNTRIED",
        "100, close, 0-99 release"
    })
    void onlyTheJobsThatALoopHasPassedAreAcceptedWithoutACommit(long failing, String then, String expected) {
        start("implicit", 0, 99);
        for (ConsumerRecord<String, String> job : worker.poll(LONG)) {
            if (job.offset() == failing) {
                break;
            }
        }

        switch (then) {
            case "poll" -> worker.poll(Duration.ZERO);
            case "commit" -> worker.commitSync();
            case "unsubscribe" -> worker.unsubscribe();
            default -> {}
        }
        worker.close();

        assertThat(String.join("; ", acknowledged))
                .isEqualTo(expected.replace("UNTRIED", Long.toString(Acknowledge.UNTRIED)));
    }

    @Test
    void explicitDecisionsAreSentAsRangesWithDelayAndReason() {
        start("explicit", 0, 4);
        List<ConsumerRecord<String, String>> jobs = poll();

        worker.acknowledge(jobs.get(1));
        worker.acknowledge(jobs.get(0), AcknowledgeType.REJECT);
        worker.acknowledge("jobs", 0, 0, AcknowledgeType.ACCEPT);
        worker.release(jobs.get(2), Duration.ofSeconds(5));
        worker.reject(jobs.get(4), "no such user");

        assertThatThrownBy(() -> worker.poll(LONG)).hasMessageContaining("jobs-0 at offset 3 is not acknowledged");
        assertThat(worker.commitSync()).isEqualTo(Map.of(JOBS, Optional.empty()));
        assertThat(acknowledged).containsExactly("0-1 accept", "2-2 release 5000", "4-4 reject no such user");
        assertThatThrownBy(() -> worker.acknowledge(jobs.get(0))).hasMessageContaining("does not hold");
        assertThatThrownBy(() -> worker.release(jobs.get(3), Duration.ofDays(367)))
                .hasMessageContaining("366 days");
    }

    @Test
    void manyRangesAreSplitIntoRequests() {
        start("explicit", 0, 1200);

        poll().forEach(job ->
                worker.acknowledge(job, job.offset() % 2 == 0 ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE));

        assertThat(worker.commitSync()).isEqualTo(Map.of(JOBS, Optional.empty()));
        assertThat(acknowledged).hasSize(1201).doesNotHaveDuplicates();
    }

    @Test
    void aRenewedRecordComesAgainUntilARenewalFails() {
        start("explicit", 0, 0);
        offer(1, 1);
        ConsumerRecord<String, String> job = poll().get(0);

        worker.acknowledge(job, AcknowledgeType.RENEW);
        assertThat(poll()).containsExactly(job);

        refusal = Optional.of(new RpcError(ErrorCode.INVALID_RECORD_STATE, "too late"));
        worker.acknowledge(job, AcknowledgeType.RENEW);
        assertThat(poll()).extracting(ConsumerRecord::value).containsExactly("job 1");
    }

    @Test
    void theCallbackHearsOfFailuresAndMayNotCallTheConsumer() {
        refusal = Optional.of(new RpcError(ErrorCode.INVALID_RECORD_STATE, "too late"));
        start("implicit", 3, 4);
        List<String> heard = new ArrayList<>();
        worker.setAcknowledgementCommitCallback((offsets, failure) -> {
            assertThatThrownBy(worker::commitAsync).isInstanceOf(IllegalStateException.class);
            heard.add(offsets + " " + failure.getMessage());
        });
        poll();

        assertThat(worker.commitSync().get(JOBS).map(BrokerException::code)).contains(ErrorCode.INVALID_RECORD_STATE);
        assertThat(heard).containsExactly("{jobs-0=[3, 4]} too late");
    }

    @Test
    void aRecordThatCannotBeDeserializedIsReleasedAndTheOthersGoOn() {
        start(Map.of(), (topic, bytes) -> Integer.toString(1 / (bytes[4] - '1')));
        offer(0, 2);

        assertThat(poll()).extracting(ConsumerRecord::offset).containsExactly(0L);
        assertThatThrownBy(this::poll).isInstanceOf(RecordDeserializationException.class);
        assertThat(poll()).extracting(ConsumerRecord::offset).containsExactly(2L);
        worker.commitSync();

        assertThat(acknowledged).containsExactly("0-0 accept", "1-1 release", "2-2 accept");
    }

    @Test
    void closeSendsDecisionsReleasesTheRestAndLeaves() {
        start("explicit", 0, 2);
        worker.acknowledge(poll().get(0));

        worker.close();

        assertThat(acknowledged).containsExactly("0-0 accept", "1-2 release");
        assertThat(epochs).startsWith(0).endsWith(-1);
        assertThatThrownBy(this::poll).hasMessageContaining("closed");
    }

    @Test
    void unsubscribeAcceptsNothingImplicitlyAndTheConsumerCanJoinAgain() {
        start("implicit", 0, 2);
        poll();

        worker.unsubscribe();

        assertThat(acknowledged).containsExactly("0-2 release");
        assertThatThrownBy(this::poll).hasMessageContaining("no subscription");
        offer(3, 3);
        worker.subscribe(List.of("jobs", "missing"));
        assertThat(poll()).hasSize(1);
        assertThat(receives).allMatch(request -> request.topics.equals(List.of("jobs")));
    }

    @Test
    void aLostConnectionFailsTheCommitAndTheWorkGoesOn() {
        start("implicit", 0, 0);
        poll();

        server.run(
                () -> server.serve(ApiMethod.ACKNOWLEDGE, Acknowledge.Request.class, (request, call) -> call.hangUp()));
        offer(1, 1);

        assertThat(worker.commitSync().get(JOBS).map(BrokerException::code)).contains(ErrorCode.NETWORK_EXCEPTION);
        assertThat(poll()).extracting(ConsumerRecord::offset).containsExactly(1L);
    }

    @Test
    void recordsWhoseLockHasEndedBeforeThePollAreNotReturned() {
        lockMs = -1;
        start("implicit", 0, 0);

        await().pollInSameThread().until(() -> {
            assertThat(worker.poll(Duration.ZERO)).isEmpty();
            return receives.size() > 1;
        });
    }

    @Test
    void aRefusedHeartbeatIsThrownAndTheNextPollJoins() {
        server.fail(call -> Optional.of(ErrorCode.GROUP_ID_NOT_FOUND)
                .filter(code -> call.method().equals("shareGroupHeartbeat")));
        start("implicit", 0, 0);

        assertThatThrownBy(this::poll)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND));
        assertThat(receives).isEmpty();
        server.fail(call -> Optional.empty());
        assertThat(poll()).hasSize(1);
    }

    @Test
    void aForbiddenTopicIsThrownUntilItIsAllowed() {
        server.run(() -> topics.fail(name -> Optional.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
        start("implicit", 0, 0);

        assertThatThrownBy(this::poll)
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        server.run(() -> topics.fail(name -> Optional.empty()));
        assertThat(poll()).hasSize(1);
    }

    @Test
    void aWorkerThatStopsPollingLeavesTheGroup() {
        start(Map.of("max.poll.interval.ms", "1"), new StringDeserializer());
        offer(0, 0);
        poll();

        await().until(() -> epochs.contains(-1));
        offer(1, 1);
        assertThat(poll()).hasSize(1);
    }

    @Test
    void theFirstRequestThatWaitsGoesToTheBrokerThatHadRecordsLast() {
        List<Metadata.Broker> brokers = new ArrayList<>();
        List<Metadata.Partition> partitions = new ArrayList<>();
        for (int id = 0; id < 3; id++) {
            brokers.add(new Metadata.Broker(id, "127.0.0.1", server.port()));
            partitions.add(new Metadata.Partition(id, id, 0, List.of(id), List.of(id), List.of()));
        }
        var topic = new Metadata.Topic("jobs", Optional.empty(), false, 1, partitions, Optional.empty());
        server.run(() -> server.answer(
                ApiMethod.METADATA,
                Metadata.Request.class,
                request -> new Metadata.Result("test", 1, brokers, List.of(topic))));
        start("implicit", 0, 0);
        poll();

        await().pollInSameThread()
                .until(() -> worker.poll(Duration.ofMillis(10)).isEmpty() && receives.size() > 3);

        assertThat(receives).extracting(request -> request.maxWaitMs).startsWith(0, 0, 0, 500);
    }

    @Test
    void wakeupEndsOnePoll() {
        start("implicit", 0, 0);

        worker.wakeup();

        assertThatThrownBy(this::poll).isInstanceOf(WakeupException.class);
        assertThat(poll()).hasSize(1);
    }

    @Test
    void recordsOfAnEarlierSubscriptionAreReleasedInsteadOfReturned() {
        start(Map.of(), (topic, bytes) -> Integer.toString(1 / (bytes[4] - '0')));
        offer(0, 2);
        assertThatThrownBy(this::poll).isInstanceOf(RecordDeserializationException.class);

        worker.subscribe(List.of("other"));

        assertThat(worker.poll(Duration.ZERO)).isEmpty();
        await().untilAsserted(() -> assertThat(acknowledged).containsExactly("0-0 release", "1-2 release"));
    }

    @Test
    void propertiesMayHaveConstantsAndObjectsAndNameADeserializerThatIsNull() {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", List.of(server.address()));
        settings.put(ShareConsumerConfig.GROUP_ID, "mailers");
        settings.put(ConsumerConfig.VALUE_DESERIALIZER, StringDeserializer.class);
        settings.put("interceptor.classes", "only.Warned");
        offer(0, 0);

        worker = new MiniKafkaShareConsumer<>(settings, new StringDeserializer(), null);
        worker.subscribe(List.of("jobs"));

        assertThat(poll()).extracting(ConsumerRecord::value).containsExactly("job 0");
        assertThat(worker.metrics().keySet())
                .isNotEmpty()
                .allMatch(name -> name.tags().get("client-id").matches("consumer-mailers-[0-9]+"));
    }

    @Test
    void settingsOfOtherConsumersAreRefusedWithWhatToUse() {
        assertThatThrownBy(() -> start(Map.of("auto.offset.reset", "earliest"), new StringDeserializer()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("share.auto.offset.reset");
        assertThatThrownBy(() -> start(Map.of("group.id", ""), new StringDeserializer()))
                .hasMessageContaining("group.id is missing");
    }
}
