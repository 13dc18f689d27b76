package io.minikafka.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.broker.transaction.TransactionConfig;
import io.minikafka.broker.transaction.TransactionContext;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TransactionHandlersTest {
    private final EmbeddedChannel channel = TestShares.channel();
    private final Client client = Client.ofConnection(channel, TestPeer.of(channel), Client.Notifier.NONE);
    private int answered;

    private final Responder<ApiMessage> responder = new Responder<>() {
        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            answered++;
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {}

        @Override
        public void none() {}
    };

    /** Thousands may ask for the same list together, and the coordinator's thread serves all producers. */
    @Test
    void whatAClientMaySeeIsFoundOnTheWorkersThread() {
        Deque<Runnable> worker = new ArrayDeque<>();
        Dispatcher dispatcher = new Dispatcher(
                        new RequestStats(System::nanoTime),
                        new Offload(List.of(worker::add), worker::add),
                        new WaitingRequests(Long.MAX_VALUE))
                .with(new TransactionHandlers(unusedCoordinator(), null, null, null, null));

        dispatcher.dispatch(
                client,
                ApiMethod.LIST_TRANSACTIONS,
                new ListTransactions.Request(-1),
                Unpooled.EMPTY_BUFFER,
                responder);
        channel.runPendingTasks();

        assertThat(answered).isZero();
        worker.remove().run();
        assertThat(answered).isEqualTo(1);
    }

    private static TransactionCoordinator unusedCoordinator() {
        InternalTopic missing = new InternalTopic() {
            @Override
            public int partitionCount() {
                return 0;
            }

            @Override
            public int leaderEpoch(int partition) {
                throw new AssertionError("partition " + partition);
            }

            @Override
            public ShardLog log(int partition, int leaderEpoch) {
                throw new AssertionError("partition " + partition);
            }
        };
        TransactionContext context = new TransactionContext(
                new TransactionConfig(1, Duration.ofDays(1), 1, 1, TransactionConfig.MAX_EPOCH),
                new CoordinatorClock(BrokerClock.system(), BrokerClock.system(), ImmediateEventExecutor.INSTANCE),
                ImmediateEventExecutor.INSTANCE,
                null,
                null,
                false);
        return new TransactionCoordinator(context, missing, null, null);
    }
}
