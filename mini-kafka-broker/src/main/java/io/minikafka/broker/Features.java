package io.minikafka.broker;

import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.mirror.MirrorFeature;
import java.util.List;

/**
 * Lists the optional features of one broker, and collects what they add to the core.
 *
 * <p>Threads: as for the methods of {@link Feature}.
 */
public final class Features {

    private final List<Feature> all;

    Features(SchemaStart schemas) {
        all = List.of(new MirrorFeature(schemas.leader()));
    }

    void start(FeatureContext broker) {
        for (Feature feature : all) {
            feature.start(broker);
        }
    }
}
