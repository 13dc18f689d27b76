package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LocalBroker;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives the participant the partitions and the transaction coordinator of this broker. */
final class ThisBroker implements LocalBroker {
    private static final long HOLD_MS = 1_000;

    private final FeatureContext broker;
    private final EmptyReplicas emptyReplicas;

    ThisBroker(FeatureContext broker, EmptyReplicas emptyReplicas) {
        this.emptyReplicas = emptyReplicas;
        this.broker = broker;
    }

    @Override
    public int id() {
        return broker.config().brokerId();
    }

    @Override
    public List<LedPartition> ledPartitions() {
        TopicRegistry registry = broker.registry();
        List<LedPartition> led = new ArrayList<>();
        for (Partition replica : registry.partitions()) {
            // The epoch is read first: if the broker leads afterwards, it has not noted an epoch in which it only
            // follows.
            LedReplica candidate = new LedReplica(replica, Optional.empty());
            TopicPartition id = replica.id();
            boolean isLed = registry.find(Access.BROKER, AclOperation.READ, id.topic(), id.partition())
                    .isPresent();
            Optional<String> refusal = emptyReplicas.refusal(replica, isLed);
            if (refusal.isPresent()) { // the restore point and describeBucket then have the remedy
                led.add(new LedReplica(replica, refusal));
            } else if (isLed) {
                led.add(candidate);
            }
        }
        return led;
    }

    @Override
    public Hold holdTransactions() {
        CompletableFuture<Void> held = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        CompletableFuture<Void> ended = broker.transactions().occupy(() -> {
            held.complete(null);
            released.completeOnTimeout(false, HOLD_MS, TimeUnit.MILLISECONDS).join();
        });
        try {
            Failures.await(CompletableFuture.anyOf(held, ended).orTimeout(HOLD_MS, TimeUnit.MILLISECONDS));
        } catch (BrokerException e) {
            released.complete(false);
            throw Failures.repeat("the transaction coordinator of broker " + id() + " is busy");
        }
        return () -> released.complete(true);
    }

    @Override
    public long metadataVersion() {
        return broker.metadata().image().version();
    }
}
