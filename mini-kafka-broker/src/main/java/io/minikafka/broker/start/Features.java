package io.minikafka.broker.start;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.feature.flow.FlowFeature;
import io.minikafka.broker.feature.loss.LossFeature;
import io.minikafka.broker.feature.mirror.MirrorFeature;
import io.minikafka.broker.feature.queue.QueueFeature;
import io.minikafka.broker.feature.restproxy.RestProxyFeature;
import io.minikafka.broker.feature.schema.SchemaFeature;
import io.minikafka.broker.feature.streams.StreamsFeature;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.http.HttpApi;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.rpc.JsonRpc;
import java.util.List;

/**
 * Lists the optional features of one broker, and collects what they add to the core.
 *
 * <p>Threads: as for the methods of {@link Feature}.
 */
public final class Features {

    public final BudgetWatch budgets = new BudgetWatch();
    final SchemaFeature schemas = new SchemaFeature();
    final QueueFeature queues = new QueueFeature();
    final BucketFeature bucket = new BucketFeature();

    /** They start in this order, and stop in the opposite order. */
    private final List<Feature> all = List.of(
            bucket,
            schemas,
            queues,
            new StreamsFeature(),
            new MirrorFeature(schemas.leader()),
            new RestProxyFeature(),
            new LossFeature(),
            new FlowFeature(),
            new BudgetStart(budgets));

    void start(FeatureContext broker) {
        for (Feature feature : all) {
            feature.start(broker);
        }
    }

    void addKafkaApis(KafkaHandlers kafka) {
        all.forEach(feature -> feature.addKafkaApis(kafka));
    }

    void addRouting(Forwarder forwarder) {
        all.forEach(feature -> feature.addRouting(forwarder));
    }

    public List<Route> httpRoutes(JsonRpc rpc) {
        return all.stream().flatMap(feature -> feature.httpRoutes(rpc).stream()).toList();
    }

    List<HttpApi> httpApis() {
        return all.stream().flatMap(feature -> feature.httpApi().stream()).toList();
    }

    List<GroupKind<?>> groupKinds() {
        return all.stream().flatMap(feature -> feature.groupKind().stream()).toList();
    }
}
