package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.coordinator.MemoryTopic;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DescribeSubjects;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FailedLoadTest {
    private final DefaultEventExecutor owner = new DefaultEventExecutor();

    @AfterEach
    void stop() {
        owner.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void theRegistryAnswersAgainWhenItsLogCanBeRead() {
        MemoryTopic log = new MemoryTopic();
        SchemaTopic topic = new SchemaTopic(log, false, () -> CompletableFuture.completedFuture(null), () -> false);
        Schemas schemas =
                new Schemas(topic, new TestHost(), owner, new TestRegistry() {}.formats, TestRegistry.MAX_BYTES);
        DescribeSubjects.Request request = new DescribeSubjects.Request("");
        log.failReads(true);
        assertThatThrownBy(schemas.describe(Access.BROKER, request)::join).hasMessageContaining("could not be loaded");

        log.failReads(false);

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                schemas.describe(Access.BROKER, request).join())
                        .isNotNull());
    }
}
