package io.minikafka.broker.feature.schema;

import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A broker whose time passes only while the registry waits, or when a test says so. */
final class TestHost implements SchemaHost {
    long nowMs = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();
    OptionalLong unknownUntilMs = OptionalLong.empty();
    boolean hasMirror;
    CompletableFuture<Void> policies = CompletableFuture.completedFuture(null);

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void later(Runnable task) {
        nowMs += 250;
        task.run();
    }

    @Override
    public OptionalLong unknownUntilMs() {
        return unknownUntilMs;
    }

    @Override
    public boolean hasMirror() {
        return hasMirror;
    }
}
