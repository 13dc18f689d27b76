package io.minikafka.broker.cluster;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.common.api.FollowMetadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the metadata from the controller while this broker is no voter, or one that the controller has not found yet.
 *
 * <p>Threads: the event loop owns it.
 */
final class MetadataFollower {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataFollower.class);
    private static final int MAX_WAIT_MS = 10_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final long RETRY_MS = 50;
    private static final long LOOK_MS = 500;

    private final EventLoop loop;
    private final ControllerLink link;
    private final Supplier<String> clusterId;
    private final QuorumMetadata metadata;
    private final BooleanSupplier hearsController;
    private final FailureLog failures = new FailureLog();

    /**
     * @param link with connections of its own, because requests to one broker wait for each other
     * @param hearsController whether the metadata comes from this broker's own log
     */
    MetadataFollower(
            EventLoop loop,
            ControllerLink link,
            Supplier<String> clusterId,
            QuorumMetadata metadata,
            BooleanSupplier hearsController) {
        this.loop = loop;
        this.link = link;
        this.clusterId = clusterId;
        this.metadata = metadata;
        this.hearsController = hearsController;
    }

    /** Runs until the event loop ends. */
    void follow() {
        if (hearsController.getAsBoolean()) {
            followAfter(LOOK_MS);
            return;
        }
        CompletableFuture.completedFuture(metadata.newest().version()) // so that an exception fails this attempt only
                .thenCompose(version ->
                        link.ask(new FollowMetadata.Request(clusterId.get(), version, MAX_WAIT_MS, true), TIMEOUT))
                .thenAccept(answer -> answer.image
                        .map(JsonObject.class::cast)
                        .map(MetadataJson::readImage)
                        .ifPresent(metadata::received))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        failures.succeeded(() -> LOG.info("The controller sends the metadata again"));
                        followAfter(0);
                    } else if (!loop.isShuttingDown()) {
                        String reason = BrokerException.of(failure).getMessage();
                        failures.failed(() -> LOG.warn("The controller does not send the metadata now: {}", reason));
                        followAfter(RETRY_MS);
                    }
                });
    }

    private void followAfter(long delayMs) {
        if (!loop.isShuttingDown()) {
            loop.schedule(this::follow, delayMs, TimeUnit.MILLISECONDS);
        }
    }
}
