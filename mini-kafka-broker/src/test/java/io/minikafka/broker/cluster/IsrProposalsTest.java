package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterPartitions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class IsrProposalsTest {
    private static final int PARTITION_EPOCH = 4;

    private record Request(int size, CompletableFuture<AlterPartitions.Result> answer) {}

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Request> requests = new ArrayList<>();
    private MetadataImage newest = image(PARTITION_EPOCH);
    private final IsrProposals proposals = new IsrProposals(channel.eventLoop(), () -> newest, partitions -> {
        Request request = new Request(partitions.size(), new CompletableFuture<>());
        requests.add(request);
        return request.answer;
    });

    private static MetadataImage image(int partitionEpoch) {
        List<Integer> none = List.of();
        PartitionImage partition = new PartitionImage(
                List.of(1, 2),
                none,
                none,
                List.of(1, 2),
                none,
                none,
                1,
                0,
                partitionEpoch,
                -1,
                PartitionImage.AS_TOPIC);
        return new MetadataImage(
                Map.of("orders", new TopicImage("orders", "id", Collections.nCopies(2_000, partition), 2, Map.of(), 0)),
                0);
    }

    private List<CompletableFuture<Void>> propose(int count) {
        List<CompletableFuture<Void>> answers = IntStream.range(0, count)
                .mapToObj(i -> proposals.propose(
                        new TopicPartition("orders", i), new IsrProposal(0, PARTITION_EPOCH, Map.of(1, 0L))))
                .toList();
        channel.runPendingTasks();
        return answers;
    }

    private void accept(Request request) {
        request.answer.complete(new AlterPartitions.Result(
                Collections.nCopies(request.size, new AlterPartitions.Outcome(Optional.empty()))));
        channel.runPendingTasks();
    }

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    private static ErrorCode code(CompletableFuture<Void> answer) {
        return answer.handle((done, failure) -> BrokerException.of(failure).code())
                .getNow(null);
    }

    @Test
    void whatIsProposedDuringARequestSharesTheNextOnes() {
        List<CompletableFuture<Void>> answers = propose(1_500);

        for (int i = 0; i < 3; i++) {
            assertThat(requests).hasSize(i + 1);
            accept(requests.get(i));
        }

        assertThat(requests).extracting(Request::size).containsExactly(1, IsrProposals.MAX_IN_REQUEST, 499);
        assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompleted());
    }

    @Test
    void eachProposalGetsItsOwnAnswer() {
        List<CompletableFuture<Void>> answers = propose(3);
        accept(requests.get(0));

        RpcError refusal = RpcError.of(new BrokerException(ErrorCode.INELIGIBLE_REPLICA, "refused by the test"));
        requests.get(1)
                .answer
                .complete(new AlterPartitions.Result(List.of(
                        new AlterPartitions.Outcome(Optional.of(refusal)),
                        new AlterPartitions.Outcome(Optional.empty()))));
        channel.runPendingTasks();

        assertThat(code(answers.get(1))).isEqualTo(ErrorCode.INELIGIBLE_REPLICA);
        assertThat(answers.get(2)).isCompleted();
    }

    @Test
    void aProposalForAPartitionThatHasChangedIsNotSent() {
        List<CompletableFuture<Void>> answers = propose(2);

        newest = image(PARTITION_EPOCH + 1);
        accept(requests.get(0));

        assertThat(requests).hasSize(1);
        assertThat(code(answers.get(1))).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
    }

    @Test
    void nothingWaitsForAControllerThatDoesNotAnswer() {
        List<CompletableFuture<Void>> answers = propose(3);

        channel.advanceTimeBy(IsrProposals.DEADLINE_MS, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();
        propose(1);

        assertThat(answers).extracting(IsrProposalsTest::code).containsOnly(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(requests).extracting(Request::size).containsExactly(1, 1);
    }
}
