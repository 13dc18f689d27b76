package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.MemoryBudget;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.common.error.BrokerException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RequestFlowTest {
    private static final int MAX_IN_FLIGHT = 1000;

    private long nowNanos;
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Peer peer = TestPeer.of(channel);
    private final LoopShare loopShare = TestShares.of(channel, () -> nowNanos);
    private final Client client = Client.ofConnection(channel, peer, Client.Notifier.NONE, loopShare);
    private final ConnectionMemory memory = new ConnectionMemory(channel, peer, new MemoryBudget(-1));
    private final RequestFlow<Integer> flow = new RequestFlow<>(channel, peer, memory, client, Service::new);

    /** Answers the requests above the bound at once; the test answers the others. */
    private static class Service implements FrameService<Integer> {
        private final RequestFlow<Integer> flow;

        Service(RequestFlow<Integer> flow) {
            this.flow = flow;
        }

        @Override
        public void serve(Integer request) {
            if (request >= MAX_IN_FLIGHT) {
                answer(request);
            }
        }

        void answer(int request) {
            flow.answer(channel -> {
                channel.write(request);
                return 1;
            });
        }

        @Override
        public boolean needsMuchTime(Integer request) {
            return false;
        }

        @Override
        public int sizeInBytes(Integer request) {
            return 1;
        }

        @Override
        public void discard(Integer request) {}

        @Override
        public void refuse(BrokerException failure) {
            throw failure;
        }
    }

    @Test
    void anAnswerIsWrittenBeforeTheRequestsThatItLetsInAreServed() {
        channel.pipeline().addLast(flow);
        for (int request = 0; request <= MAX_IN_FLIGHT; request++) {
            channel.writeInbound(request);
        }

        new Service(flow).answer(7);

        assertThat(channel.<Integer>readOutbound()).isEqualTo(7);
        assertThat(channel.<Integer>readOutbound()).isEqualTo(MAX_IN_FLIGHT);
    }

    @Test
    void whatTheRequestsOfOneReadWakeRunsOnceAfterThemAndBeforeTheirAnswersLeave() {
        List<String> events = new ArrayList<>();
        Runnable woken = () -> events.add("woken");
        channel.pipeline().addLast(flow).addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext ctx, Object answer, ChannelPromise promise) {
                events.add("answer");
                client.inFlight().afterRead(woken); // as an append does
                ctx.write(answer, promise);
            }

            @Override
            public void flush(ChannelHandlerContext ctx) {
                events.add("flush");
                ctx.flush();
            }
        });

        channel.writeInbound(MAX_IN_FLIGHT, MAX_IN_FLIGHT + 1, MAX_IN_FLIGHT + 2);

        assertThat(events)
                .startsWith("answer", "answer", "answer", "woken", "flush")
                .containsOnlyOnce("woken");
    }

    /** What the socket takes at once makes room for the next answer, while the one before is being sent. */
    @Test
    void longAnswersOfOneClientDoNotHoldUpTheLoop() {
        FastThreadLocal.removeAll(); // nobody has used the loop
        List<String> events = new ArrayList<>();
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 2));
        channel.pipeline().addLast(flow).addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext ctx, Object answer, ChannelPromise promise) {
                events.add("answer");
                nowNanos += TimeUnit.MILLISECONDS.toNanos(6);
                ctx.write(answer, promise);
            }

            @Override
            public void flush(ChannelHandlerContext ctx) {
                ctx.flush();
                events.add("sent");
            }
        });

        channel.writeInbound(MAX_IN_FLIGHT, MAX_IN_FLIGHT + 1, MAX_IN_FLIGHT + 2);

        assertThat(events).startsWith("answer", "sent");
        for (int turn = 0; turn < 3; turn++) {
            channel.runScheduledPendingTasks();
        }
        assertThat(channel.outboundMessages()).hasSize(3);
    }

    @Test
    void requestsThatHadToWaitAreAnsweredTogether() {
        AtomicInteger flushes = new AtomicInteger();
        channel.pipeline().addLast(flow).addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext ctx) {
                flushes.incrementAndGet();
                ctx.flush();
            }
        });
        for (int request = 0; request < MAX_IN_FLIGHT + 20; request++) {
            channel.writeInbound(request);
        }
        flushes.set(0);

        new Service(flow).answer(7);

        assertThat(channel.outboundMessages()).hasSize(1 + 20);
        assertThat(flushes).hasValue(2); // of the answer that made room, and of the others
    }

    /** Producers that want no answers, and consumers that leave, close the connection as soon as they have sent everything. */
    @Test
    void whatAClientHasSentLastIsServedOneAfterTheOtherAlthoughItHasGone() {
        List<Integer> served = new ArrayList<>();
        RequestFlow<Integer> slow = new RequestFlow<>(channel, peer, memory, client, all -> new Service(all) {
            @Override
            public void serve(Integer request) {
                served.add(request);
                client.inFlight().beginRequest();
            }

            @Override
            public boolean outlivesSender(Integer request) {
                return request > 10;
            }
        });
        channel.pipeline().addLast(slow);
        channel.writeInbound(1, 2, 11, 3, 12);

        channel.close();
        assertThat(served).containsExactly(1);
        assertThat(slow.ended().isDone()).isFalse();
        for (int answered = 0; answered < 3; answered++) {
            client.inFlight().endRequest();
            slow.finished();
        }

        assertThat(served).containsExactly(1, 11, 12);
        assertThat(slow.ended().isDone()).isTrue();
    }

    /** Thousands of clients could leave requests behind, and come again. */
    @Test
    void whatClientsThatHaveGoneLeaveBehindDoesNotUseUpTheMemory() {
        MemoryBudget budget = new MemoryBudget(1 << 20);
        EmbeddedChannel other = new EmbeddedChannel();
        new ConnectionMemory(other, TestPeer.of(other), budget).takeForRead(100 << 10);
        List<Integer> discarded = new ArrayList<>();
        ConnectionMemory small = new ConnectionMemory(channel, peer, budget);
        RequestFlow<Integer> slow = new RequestFlow<>(channel, peer, small, client, all -> new Service(all) {
            @Override
            public void serve(Integer request) {
                client.inFlight().beginRequest();
            }

            @Override
            public boolean outlivesSender(Integer request) {
                return true;
            }

            @Override
            public void discard(Integer request) {
                discarded.add(request);
            }
        });
        channel.pipeline().addLast(slow);
        channel.writeInbound(1, 2, 3);

        channel.close();

        assertThat(discarded).containsExactly(2, 3);
    }
}
