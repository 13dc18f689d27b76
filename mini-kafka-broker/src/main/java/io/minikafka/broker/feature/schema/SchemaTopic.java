package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.InternalTopic;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The topic {@code __schemas}, which the first use of the registry creates.
 *
 * @param creation creates it unless it exists
 * @param isForeign whether a user has a topic of that name, from a version without a registry
 */
record SchemaTopic(
        InternalTopic logs, boolean isCluster, Supplier<CompletableFuture<Void>> creation, BooleanSupplier isForeign) {}
