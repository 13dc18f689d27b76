package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.LoopShare;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class InFlightTest {
    private final AtomicInteger next = new AtomicInteger();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final InFlight serving = new InFlight(channel, LoopShare.of(channel));

    @BeforeEach
    void countResumes() {
        serving.onResume(next::incrementAndGet);
    }

    @Test
    void theNextRequestWaitsUntilTheLongAnswerToTheLastOneIsWritten() {
        serving.beginRequest();
        CompletableFuture<Void> end = serving.end();

        serving.beginLargeResponse();
        serving.endRequest();
        assertThat(serving.isOver()).isFalse();
        assertThat(end).isNotDone();
        assertThat(next).hasValue(0);
        serving.endLargeResponse();

        assertThat(serving.isOver()).isTrue();
        assertThat(end).isDone();
        assertThat(next).hasValue(1);
    }

    @Test
    void fetchesWaitForTheEndOfALongAnswerButNotOfARequest() {
        AtomicInteger answered = new AtomicInteger();
        serving.beginRequest();
        assertThat(serving.isWritable()).isTrue();

        serving.beginLargeResponse();
        assertThat(serving.isWritable()).isFalse();
        serving.whenWritable(answered::incrementAndGet);
        serving.endLargeResponse();

        assertThat(answered).hasValue(1);
    }

    /** All clients wait for the memory of a large request until this end. */
    @Test
    void fetchesThatHaveWaitedDoNotDelayTheEndOfARequest() {
        serving.beginRequest();
        CompletableFuture<Void> end = serving.end();
        serving.beginLargeResponse();
        serving.whenWritable(serving::beginLargeResponse);
        serving.endRequest();

        serving.endLargeResponse();

        assertThat(end).isDone();
        assertThat(serving.isOver()).isFalse();
    }
}
