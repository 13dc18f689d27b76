package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.cluster.replica.IsrRequests;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterPartitions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes the proposals of this broker's leaders to the controller. One request is under way at a time, and what is proposed meanwhile
 * shares the next. So a heartbeat waits for one decision, even if a broker leaves or joins thousands of ISRs.
 *
 * <p>Threads: {@code loop} owns everything, and completes the requests. {@link #propose} is for any thread.
 */
final class IsrProposals implements IsrRequests {
    static final int MAX_IN_REQUEST = 1_000;

    /** A connection extends the timeout of a request while other responses arrive. Nothing extends this one. */
    static final long DEADLINE_MS = 5_000;

    private record Waiting(AlterPartitions.Partition wanted, CompletableFuture<Void> answer) {}

    private final ScheduledExecutorService loop;
    private final Supplier<MetadataImage> newest;
    private final Function<List<AlterPartitions.Partition>, CompletableFuture<AlterPartitions.Result>> controller;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private boolean sending;

    /** @param newest the metadata, which the leaders may not know yet */
    IsrProposals(
            ScheduledExecutorService loop,
            Supplier<MetadataImage> newest,
            Function<List<AlterPartitions.Partition>, CompletableFuture<AlterPartitions.Result>> controller) {
        this.loop = loop;
        this.newest = newest;
        this.controller = controller;
    }

    @Override
    public CompletableFuture<Void> propose(TopicPartition partition, IsrProposal proposal) {
        List<AlterPartitions.Member> isr = new ArrayList<>();
        proposal.isr().forEach((id, epoch) -> isr.add(new AlterPartitions.Member(id, epoch)));
        Waiting next = new Waiting(
                new AlterPartitions.Partition(partition, proposal.leaderEpoch(), proposal.partitionEpoch(), isr),
                new CompletableFuture<>());
        try {
            loop.execute(() -> {
                waiting.add(next);
                if (!sending) {
                    send();
                }
            });
        } catch (RejectedExecutionException e) {
            next.answer.completeExceptionally(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker stops", e));
        }
        return next.answer;
    }

    private void send() {
        List<Waiting> sent = takeNext();
        sending = !sent.isEmpty();
        if (sending) {
            CompletableFuture<AlterPartitions.Result> response = CompletableFuture.completedFuture(
                            sent.stream().map(Waiting::wanted).toList())
                    .thenCompose(controller); // so that an exception fails this request only
            Future<?> deadline = loop.schedule(
                    () -> response.completeExceptionally(
                            new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "the controller does not answer")),
                    DEADLINE_MS,
                    TimeUnit.MILLISECONDS);
            response.thenAcceptAsync(result -> answer(sent, result), loop)
                    .whenCompleteAsync(
                            (answered, failure) -> {
                                deadline.cancel(false);
                                ended(sent, failure);
                            },
                            loop);
        }
    }

    private List<Waiting> takeNext() {
        MetadataImage image = newest.get();
        List<Waiting> taken = new ArrayList<>();
        while (!waiting.isEmpty() && taken.size() < MAX_IN_REQUEST) {
            Waiting next = waiting.remove();
            if (isOutdated(next.wanted, image)) {
                next.answer.completeExceptionally(BrokerException.ofElement(
                        ErrorCode.INVALID_UPDATE_VERSION, next.wanted.partition + " has changed"));
            } else {
                taken.add(next);
            }
        }
        return taken;
    }

    /** The controller would refuse it. Mostly it has taken a dead broker out of all ISRs by itself. */
    private static boolean isOutdated(AlterPartitions.Partition wanted, MetadataImage image) {
        return image.partition(wanted.partition)
                .filter(now -> now.partitionEpoch() > wanted.partitionEpoch)
                .isPresent();
    }

    private static void answer(List<Waiting> sent, AlterPartitions.Result result) {
        for (int i = 0; i < sent.size(); i++) {
            CompletableFuture<Void> answer = sent.get(i).answer;
            result.partitions
                    .get(i)
                    .error
                    .ifPresentOrElse(
                            error -> answer.completeExceptionally(error.exception()), () -> answer.complete(null));
        }
    }

    /** Without a controller, nothing stays here: the leaders propose again twice a second. */
    private void ended(List<Waiting> sent, Throwable failure) {
        if (failure != null) {
            List<Waiting> failed = new ArrayList<>(sent);
            failed.addAll(waiting);
            waiting.clear();
            failed.forEach(one -> one.answer.completeExceptionally(failure));
        }
        send();
    }
}
