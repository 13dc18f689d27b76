package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Receive;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ShareAcquireTest extends ShareConsumerTestBase {
    @Test
    void newRecordsComeWhileEarlierOnesAreUndecidedOrRenewed() {
        start("explicit", 0, 1);
        offer(2, 2);
        List<ConsumerRecord<String, String>> first = acquire(2);
        worker.acknowledge(first.get(1), AcknowledgeType.RENEW);

        List<ConsumerRecord<String, String>> second = acquire(Integer.MAX_VALUE);
        first.forEach(worker::acknowledge);
        worker.close();

        assertThat(second).extracting(ConsumerRecord::offset).containsExactly(2L);
        assertThat(receives).extracting(request -> request.maxRecords).containsExactly(2, 500);
        assertThat(acknowledged).containsExactlyInAnyOrder("1-1 renew", "0-1 accept", "2-2 release");
    }

    @Test
    void zeroRecordsCommitsWithoutAskingForMore() {
        start("explicit", 0, 0);
        offer(1, 1);
        worker.acknowledge(acquire(1).get(0));

        await().pollInSameThread().until(() -> worker.acquire(0, Duration.ZERO).isEmpty() && !acknowledged.isEmpty());
        worker.unsubscribe();

        assertThat(receives).hasSize(1);
    }

    @Test
    void closeReleasesOnlyAfterAWaitingRequestHasEnded() {
        start("explicit", 0, 0);
        acquire(1);
        server.run(() -> server.serve(
                ApiMethod.RECEIVE,
                Receive.Request.class,
                (request, call) -> server.schedule(
                        () -> {
                            acknowledged.add("the request ends");
                            call.result(new Receive.Result(List.of(), List.of(), lockMs));
                        },
                        100)));
        worker.acquire(1, Duration.ZERO);

        worker.close();

        assertThat(acknowledged).containsExactly("the request ends", "0-0 release");
    }

    @Test
    void aSecondDeliveryReplacesTheFirst() {
        start("explicit", 0, 1);
        offer(0, 0);
        acquire(2);

        worker.acknowledge(acquire(1).get(0));
        worker.close();

        assertThat(acknowledged).containsExactlyInAnyOrder("0-0 accept", "1-1 release");
    }

    @Test
    void aRecordWhoseRenewalHasFailedCanStillBeAcknowledged() {
        refusal = Optional.of(new RpcError(ErrorCode.INVALID_RECORD_STATE, "too late"));
        start("explicit", 0, 0);
        ConsumerRecord<String, String> job = acquire(1).get(0);
        worker.acknowledge(job, AcknowledgeType.RENEW);
        worker.commitSync();
        worker.acquire(0, Duration.ZERO);

        worker.acknowledge(job);

        assertThat(worker.commitSync().get(JOBS).map(BrokerException::code)).contains(ErrorCode.INVALID_RECORD_STATE);
    }

    @Test
    void pollReturnsTheRenewedRecordsOfAllResponsesInOrder() {
        start("explicit", 0, 0);
        offer(1, 1);
        List<ConsumerRecord<String, String>> jobs =
                List.of(acquire(1).get(0), acquire(1).get(0));

        worker.acknowledge(jobs.get(1), AcknowledgeType.RENEW);
        assertThatThrownBy(this::poll).hasMessageContaining("offset 0 is not acknowledged");
        worker.acknowledge(jobs.get(0), AcknowledgeType.RENEW);

        assertThat(poll()).isEqualTo(jobs);
    }

    @Test
    void implicitModeAndANegativeNumberAreRefused() {
        start("implicit", 0, 0);

        assertThatThrownBy(() -> acquire(1)).hasMessage("acquire needs share.acknowledgement.mode=explicit");
        assertThatThrownBy(() -> acquire(-1)).hasMessage("maxRecords is -1; allowed: 0 and above");
    }

    private List<ConsumerRecord<String, String>> acquire(int maxRecords) {
        return worker.acquire(maxRecords, LONG).records(JOBS);
    }
}
