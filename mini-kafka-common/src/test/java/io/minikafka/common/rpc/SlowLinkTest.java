package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.rpc.ScriptedPeer.Link;
import io.minikafka.common.rpc.ScriptedPeer.Transport;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The timeout of a call measures missing progress. Each slow transfer here takes longer than the timeout. */
@Tag("slow")
@Timeout(60)
final class SlowLinkTest {
    private static final Duration TIMEOUT = Duration.ofMillis(700);
    private static final int STEPS = 20;

    @ParameterizedTest
    @EnumSource
    void anAnswerWhoseBytesKeepArrivingIsNotLateNorIsOneBehindIt(Transport transport) throws Exception {
        try (ScriptedPeer peer = new ScriptedPeer(transport)) {
            Link link = peer.connect();
            CompletableFuture<Void> behind = call(link, 0);
            CompletableFuture<Void> slow = call(link, 0);

            byte[] answer = ScriptedPeer.answer(2);
            for (int step = 0; step < STEPS; step++) {
                link.broker().getOutputStream().write(answer[step]);
                pause();
            }
            link.broker().getOutputStream().write(answer, STEPS, answer.length - STEPS);
            link.broker().getOutputStream().write(ScriptedPeer.answer(1));

            CompletableFuture.allOf(slow, behind).get();
            assertThat(link.client().isOpen()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRequestWhoseBytesKeepLeavingIsNotLate(Transport transport) throws Exception {
        int stepBytes = 1 << 20;
        try (ScriptedPeer peer = new ScriptedPeer(transport)) {
            Link link = peer.connect();
            CompletableFuture<Void> slow = call(link, STEPS * stepBytes);

            DataInputStream in = new DataInputStream(link.broker().getInputStream());
            for (int left = in.readInt(); left > 0; left -= stepBytes) {
                in.readFully(new byte[Math.min(left, stepBytes)]);
                if (left > 4 * stepBytes) { // the rest is in the socket, where the client cannot watch it
                    pause();
                }
            }
            link.broker().getOutputStream().write(ScriptedPeer.answer(1));

            slow.get();
            assertThat(link.client().isOpen()).isTrue();
        }
    }

    @Test
    void transfersThatStopAreLate() throws Exception {
        try (ScriptedPeer peer = new ScriptedPeer(Transport.PLAINTEXT)) {
            Link reading = peer.connect();
            CompletableFuture<Void> halfAnswered = call(reading, 0);
            CompletableFuture<Void> halfSent = call(peer.connect(), 20 << 20);

            reading.broker().getOutputStream().write(ScriptedPeer.answer(1), 0, 20);

            assertTimesOut(halfAnswered);
            assertTimesOut(halfSent);
        }
    }

    @Test
    void theTransfersOfLaterCallsDoNotKeepAForgottenCallWaiting() throws Exception {
        try (ScriptedPeer peer = new ScriptedPeer(Transport.PLAINTEXT)) {
            Link link = peer.connect();
            CompletableFuture<Void> forgotten = call(link, 0);

            try {
                for (long id = 2; !forgotten.isDone(); id++) {
                    call(link, 0);
                    byte[] answer = ScriptedPeer.answer(id);
                    link.broker().getOutputStream().write(answer, 0, 20);
                    pause();
                    link.broker().getOutputStream().write(answer, 20, answer.length - 20);
                }
            } catch (IOException e) { // the timeout closes the connection
                assertThat(link.client().isOpen()).isFalse();
            }

            assertTimesOut(forgotten);
        }
    }

    private static CompletableFuture<Void> call(Link link, int attachmentBytes) {
        return link.client()
                .call(new InitProducerId.Request(), Unpooled.wrappedBuffer(new byte[attachmentBytes]), TIMEOUT)
                .thenAccept(Reply::close);
    }

    private static void assertTimesOut(CompletableFuture<Void> call) {
        assertThat(call)
                .failsWithin(30, TimeUnit.SECONDS)
                .withThrowableThat()
                .withMessageContaining("initProducerId was not answered");
    }

    /** Makes the link slow. */
    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
}
