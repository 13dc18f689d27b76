package io.minikafka.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.request.Offload;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** If an answer cannot be built after the dispatcher has returned, the client still has to get an error. */
final class FailingAnswerTest {
    private final EmbeddedChannel channel = TestShares.channel();

    /** What came back for one request. */
    private String answerOf(RouteHandler handler) {
        return TestRoute.responseOf(channel, handler);
    }

    @Test
    void anAnswerOfTheProtocolThatCannotBeWrittenIsAnError() {
        String answer = answerOf(call -> channel.eventLoop()
                .execute(() -> new RpcOverHttp(
                                call, new Offload(List.of(Runnable::run), Runnable::run).largeResponses())
                        .reply(
                                out -> {
                                    throw new OutOfMemoryError("too long");
                                },
                                List.of())));

        assertThat(answer).startsWith("HTTP/1.1 500 ").contains("internal error: java.lang.OutOfMemoryError: too long");
    }

    @Test
    void aFailedCallIsLoggedWithoutItsQuery() {
        RouteHandler failing = call -> {
            throw new IllegalStateException("broken");
        };

        try (CapturedLog log = new CapturedLog()) {
            TestRoute.get(channel, "/it", failing, "/it?code=secret");
            channel.finishAndReleaseAll();

            assertThat(String.join("\n", log.warnings())).contains("GET /it").doesNotContain("secret");
        }
    }

    @Test
    void metricsThatCannotBeWrittenAreAnError() {
        CompletableFuture<String> scraped = new CompletableFuture<>();
        MetricsSource metrics = new MetricsSource() {
            @Override
            public String contentType() {
                throw new IllegalStateException("no type");
            }

            @Override
            public CompletableFuture<String> scrape() {
                channel.eventLoop().execute(() -> scraped.complete("text"));
                return scraped;
            }
        };

        assertThat(answerOf(new MetricsRoute(metrics)))
                .startsWith("HTTP/1.1 500 ")
                .contains("internal error: java.lang.IllegalStateException: no type");
    }

    @Test
    void anAnswerOfWhichNotEvenTheFailureCanBeToldEndsTheConnection() {
        assertThat(answerOf(call -> channel.eventLoop()
                        .execute(() -> call.answerWith(() -> {
                            throw new IllegalStateException() {
                                private static final long serialVersionUID = 1L;

                                @Override
                                public String getMessage() {
                                    throw new OutOfMemoryError("for the message too");
                                }
                            };
                        }))))
                .isEmpty();
        assertThat(channel.isOpen()).isFalse();
    }
}
