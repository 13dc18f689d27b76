package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.serialization.StringDeserializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CarriedAcceptsTest extends ShareConsumerTestBase {
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void startWorker() {
        receiveAcknowledges = true;
        start(
                Map.of("share.acquire.mode", "record_limit", "share.acknowledgement.mode", "explicit"),
                new StringDeserializer());
        worker.setAcknowledgementCommitCallback(
                (offsets, failure) -> heard.add(offsets + (failure == null ? "" : " failed")));
        for (int offset = 0; offset < 3; offset++) {
            offer(offset, offset);
        }
    }

    private void awaitSentAlone(String acknowledgement) {
        await().untilAsserted(() -> assertThat(acknowledged).containsExactly(acknowledgement));
    }

    @Test
    void aPollSendsAcceptsInItsReceiveAndOtherDecisionsAlone() {
        worker.acknowledge(poll().get(0));
        worker.acknowledge(poll().get(0), AcknowledgeType.RELEASE);
        assertThat(heard).containsExactly("{jobs-0=[0]}");
        poll();

        awaitSentAlone("1-1 release");
        assertThat(receives).extracting(request -> request.acknowledge.size()).containsExactly(0, 1, 0);
        assertThat(receives.get(1).maxWaitMs).isZero();
    }

    @Test
    void thePollingThreadReadsTheResponseAndAnInterruptLosesNothing() {
        worker.acknowledge(poll().get(0));
        silent = true;
        Thread polling = Thread.currentThread();
        CompletableFuture.runAsync(() -> {
            await().until(() -> !withheld.isEmpty()
                    && Arrays.stream(polling.getStackTrace())
                            .anyMatch(frame -> frame.getMethodName().equals("select")));
            polling.interrupt();
        });

        assertThatThrownBy(this::poll).isInstanceOf(InterruptException.class);

        assertThat(Thread.interrupted()).isTrue();
        silent = false;
        server.run(withheld.get(0));
        assertThat(poll()).extracting(ConsumerRecord::offset).containsExactly(1L);
        assertThat(heard).containsExactly("{jobs-0=[0]}");
    }

    @Test
    void anOlderBrokerGetsThemAlone() {
        receiveAcknowledges = false;

        worker.acknowledge(poll().get(0));
        poll();

        awaitSentAlone("0-0 accept");
        assertThat(receives).allMatch(request -> request.acknowledge.isEmpty());
    }

    @Test
    void aPollThatDoesNotFetchStillSendsThem() {
        worker.acknowledge(poll().get(0));
        worker.wakeup();

        assertThatThrownBy(this::poll).isInstanceOf(WakeupException.class);

        awaitSentAlone("0-0 accept");
    }

    @Test
    void theyAreSentAgainIfTheReceiveIsRefused() {
        worker.acknowledge(poll().get(0));
        refusesReceive = true;

        worker.poll(Duration.ZERO);

        awaitSentAlone("0-0 accept");
    }

    @Test
    void afterAFailureRecordsDoNotWaitForTheCoordinator() {
        refusal = Optional.of(new RpcError(ErrorCode.REQUEST_TIMED_OUT, "not stored yet"));

        worker.acknowledge(poll().get(0));
        worker.acknowledge(poll().get(0));
        poll();

        assertThat(heard).startsWith("{jobs-0=[0]} failed");
        awaitSentAlone("1-1 accept");
    }
}
