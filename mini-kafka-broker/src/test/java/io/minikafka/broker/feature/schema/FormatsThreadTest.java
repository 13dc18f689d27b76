package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class FormatsThreadTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final FormatsThread formats = new FormatsThread(tasks::add, tasks::add);

    private CompletableFuture<String> call(String host, long bytes) {
        return formats.call(new Access("User:ann", host, Authorizer.OFF), bytes, parser -> host);
    }

    private void assertFull(long bytes) {
        TestRegistry.refused(ErrorCode.THROTTLING_QUOTA_EXCEEDED, () -> TestRegistry.now(call("127.0.0.1", bytes)));
    }

    @Test
    void aThousandRequestsWaitAndAddressesTakeTurns() {
        for (int i = 1; i < FormatsThread.MAX_TASKS; i++) {
            call("127.0.0.1", 0);
        }
        CompletableFuture<String> other = call("127.0.0.2", 0);
        assertFull(0);

        tasks.remove().run();
        tasks.remove().run();

        assertThat(other).isCompleted();
        assertThat(call("127.0.0.1", 0)).isNotDone();
    }

    @Test
    void slowChecksTakeAtMostHalfOfTheBytes() {
        assertThat(formats.callSlow(Access.BROKER, FormatsThread.MAX_SLOW_BYTES, parser -> ""))
                .isNotDone();
        TestRegistry.refused(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                () -> TestRegistry.now(formats.callSlow(Access.BROKER, 1, parser -> "")));

        assertThat(call("127.0.0.1", FormatsThread.MAX_BYTES / 2)).isNotDone();
        assertFull(1);
    }

    @Test
    void onlyARequestThatIsAloneMayExceedTheBytes() {
        assertThat(call("127.0.0.1", FormatsThread.MAX_BYTES + 1)).isNotDone();
        assertFull(1);

        tasks.remove().run();

        call("127.0.0.1", FormatsThread.MAX_BYTES - 1);
        assertThat(call("127.0.0.1", 1)).isNotDone();
        assertFull(1);
    }
}
