package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.serialization.StringDeserializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ShareCommitTest extends ShareConsumerTestBase {
    private final List<String> heard = new ArrayList<>();

    @Test
    void commitSyncReportsEarlierCommitsWhoseAnswersComeLater() {
        silent = true;
        start("explicit", 0, 1);
        worker.setAcknowledgementCommitCallback((offsets, failure) -> heard.add(offsets.toString()));
        List<ConsumerRecord<String, String>> jobs = poll();
        worker.acknowledge(jobs.get(0));
        worker.commitAsync();
        await().until(() -> withheld.size() == 1);
        silent = false;

        server.schedule(withheld.get(0), 100);
        worker.acknowledge(jobs.get(1));
        worker.commitSync();

        assertThat(heard).containsExactlyInAnyOrder("{jobs-0=[0]}", "{jobs-0=[1]}");
    }

    @Test
    void locksOfAConnectionThatHasEndedAreReportedAsLost() {
        start("explicit", 0, 1);
        worker.setAcknowledgementCommitCallback((offsets, failure) ->
                heard.add(((BrokerException) failure).code().name()));
        List<ConsumerRecord<String, String>> jobs = poll();
        server.cutConnections();
        offer(2, 2);
        assertThat(worker.acquire(1, LONG)).hasSize(1); // on a new connection

        worker.acknowledge(jobs.get(0));
        worker.acquire(0, Duration.ZERO);
        worker.acknowledge(jobs.get(1));

        assertThat(worker.commitSync().get(JOBS).map(BrokerException::code)).contains(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(heard).containsExactly("SHARE_SESSION_NOT_FOUND", "NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void aDeletedTopicHasKafkasCode() {
        start(Map.of(), new StringDeserializer());
        for (ErrorCode code : List.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.INCONSISTENT_TOPIC_ID)) {
            refusal = Optional.of(new RpcError(code, "deleted"));
            offer(0, 0);
            poll();

            assertThat(worker.commitSync().get(JOBS).map(BrokerException::code)).contains(ErrorCode.UNKNOWN_TOPIC_ID);
        }
    }

    @Test
    void aWakeupFromTheCallbackEndsThePollAndIsThrownByTheNext() {
        start("implicit", 0, 0);
        worker.setAcknowledgementCommitCallback((offsets, failure) -> worker.wakeup());
        poll();

        assertThat(worker.poll(Duration.ofDays(1))).isEmpty();
        assertThatThrownBy(this::poll).isInstanceOf(WakeupException.class);
    }

    @Test
    void anEarlierWakeupEndsCommitSyncWhichStillSends() {
        start("implicit", 0, 0);
        poll();

        worker.wakeup();

        assertThatThrownBy(worker::commitSync).isInstanceOf(WakeupException.class);
        await().until(() -> acknowledged.contains("0-0 accept"));
    }

    @Test
    void anErrorInTheCallbackLosesNoOtherOutcome() {
        start("explicit", 0, 500);
        poll().forEach(job -> worker.reject(job, job.value())); // two requests
        worker.setAcknowledgementCommitCallback((offsets, failure) -> {
            heard.add(offsets.get(JOBS).size() + " offsets");
            if (heard.size() == 1) {
                throw new AssertionError("in the callback");
            }
        });

        assertThatThrownBy(worker::commitSync).hasMessage("in the callback");
        worker.commitAsync();

        assertThat(heard).containsExactly("500 offsets", "1 offsets");
    }

    @Test
    void unsubscribeLeavesTheGroupAlsoIfTheLastCommitTimesOut() {
        silent = true;
        start(Map.of("default.api.timeout.ms", "1"), new StringDeserializer());
        offer(0, 0);
        poll();

        assertThatThrownBy(worker::unsubscribe).hasMessageStartingWith("the last commit took longer");

        await().until(() -> epochs.contains(-1));
    }

    @Test
    void closeWithoutWaitingStillSendsTheDecisionsAndLeaves() {
        silent = true;
        start("explicit", 0, 0);
        worker.setAcknowledgementCommitCallback((offsets, failure) ->
                heard.add(((BrokerException) failure).code().name()));
        worker.acknowledge(poll().get(0));

        worker.close(Duration.ZERO);

        assertThat(heard).containsExactly("NETWORK_EXCEPTION");
        await().until(() -> epochs.contains(-1));
        assertThat(acknowledged).containsExactly("0-0 accept");
    }
}
