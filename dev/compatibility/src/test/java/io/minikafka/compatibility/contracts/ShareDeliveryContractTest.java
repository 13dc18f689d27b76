package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.junit.jupiter.api.Test;

/** Membership, locks and acknowledgements of a share consumer. */
final class ShareDeliveryContractTest extends ShareContract {
    @Test
    void aRecordHasItsLeaderEpoch() {
        assertThat(giveJobTo(worker()).leaderEpoch()).contains(0);
    }

    @Test
    void aSubscriptionReplacesTheEarlierOne() {
        String other = topic(1);
        write(other, 0, "other");
        var worker = worker();
        giveJobTo(worker);

        worker.subscribe(List.of(other));

        assertThat(worker.subscription()).containsExactly(other);
        assertThat(read(worker::poll, 1)).extracting(ConsumerRecord::value).containsExactly("other");
    }

    @Test
    void aNewPartitionIsRead() throws Exception {
        var worker = worker();
        giveJobTo(worker);

        admin().createPartitions(Map.of(jobs, NewPartitions.increaseTo(2)))
                .all()
                .get();
        write(jobs, 1, "new");

        assertThat(read(worker::poll, 1)).extracting(ConsumerRecord::partition).containsExactly(1);
    }

    @Test
    void aWorkerThatStopsPollingLeavesAndJoinsWithItsNextPoll() {
        var worker = worker("max.poll.interval.ms", 500);
        giveJobTo(worker);
        worker.commitSync();

        await().until(() -> members() == 0);

        await().pollInSameThread()
                .until(() -> worker.poll(Duration.ofMillis(50)).isEmpty() && members() == 1);
    }

    @Test
    void closeCommitsDecisionsReleasesTheRestAndLeavesDespiteAWakeup() throws Exception {
        write(jobs, 0, "accepted", "rejected", "undecided");
        var worker = explicitWorker();
        List<Long> confirmed = confirmedOffsets(worker);
        var records = read(worker::poll, 3);
        worker.acknowledge(records.get(0));
        worker.acknowledge(records.get(1), AcknowledgeType.REJECT);

        worker.wakeup();
        worker.close();

        assertThat(confirmed).containsExactlyInAnyOrder(0L, 1L);
        assertThat(members()).isZero();
        assertThat(read(worker()::poll, 1)).extracting(ConsumerRecord::value).containsExactly("undecided");
    }

    @Test
    void aNullCallbackRemovesTheEarlierOne() {
        var worker = worker();
        List<Long> confirmed = confirmedOffsets(worker);
        giveJobTo(worker);

        worker.setAcknowledgementCommitCallback(null);

        assertThat(worker.commitSync().values()).containsExactly(Optional.empty());
        assertThat(confirmed).isEmpty();
    }

    @Test
    void aRenewedRecordComesAgainWithTheCurrentLockTimeout() throws Exception {
        var worker = explicitWorker();
        var job = giveJobTo(worker);
        configureGroup("share.record.lock.duration.ms", "45000");

        worker.acknowledge(job, AcknowledgeType.RENEW);
        worker.commitSync();

        assertThat(worker.acquisitionLockTimeoutMs()).contains(30_000);
        assertThat(read(worker::poll, 1).get(0).deliveryCount()).contains((short) 1);
        assertThat(worker.acquisitionLockTimeoutMs()).contains(45_000);
    }

    @Test
    void theAcknowledgementsOfAPartitionFailTogether() throws Exception {
        configureGroup("share.renew.acknowledge.enable", "false");
        write(jobs, 0, "a", "b");
        var worker = explicitWorker();
        var records = read(worker::poll, 2);

        worker.acknowledge(records.get(0));
        worker.acknowledge(records.get(1), AcknowledgeType.RENEW);

        assertThat(worker.commitSync().values())
                .singleElement()
                .satisfies(outcome -> assertThat(outcome).containsInstanceOf(InvalidRecordStateException.class));
        worker.close();
        assertThat(read(worker()::poll, 2)).extracting(ConsumerRecord::value).containsExactly("a", "b");
    }

    private static List<Long> confirmedOffsets(ShareConsumer<String, String> worker) {
        List<Long> confirmed = new ArrayList<>();
        worker.setAcknowledgementCommitCallback((offsets, failure) -> {
            if (failure == null) {
                offsets.values().forEach(confirmed::addAll);
            }
        });
        return confirmed;
    }
}
