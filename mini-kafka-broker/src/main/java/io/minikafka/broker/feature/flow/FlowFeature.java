package io.minikafka.broker.feature.flow;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.OnDemand;
import io.minikafka.broker.feature.flow.api.FlowHandlers;
import io.minikafka.common.api.ApiMethod;
import java.util.Optional;

/**
 * Adds the map of the flow and the throughput of the last day. It loads its other classes with the first sample of the metrics.
 *
 * <p>Threads: any, after {@link #start}.
 */
public final class FlowFeature implements Feature {
    private volatile Forwarder cluster; // null on a single broker; set before the first request

    @Override
    public void addRouting(Forwarder forwarder) {
        cluster = forwarder;
    }

    @Override
    public void start(FeatureContext broker) {
        OnDemand<FlowRecorder> recorder = new OnDemand<>(() -> new FlowRecorder(
                broker.metadata()::image,
                broker.writer().writers(),
                broker.groupLag()::unobserved,
                broker.clock()::millis));
        broker.sampler().onSample(sample -> recorder.get().add(sample));
        if (cluster != null) {
            cluster.countIn(broker.writer().writers());
        }
        broker.dispatcher()
                .withOnDemand(
                        () -> new FlowHandlers(broker, Optional.ofNullable(cluster), recorder.get()),
                        ApiMethod.DESCRIBE_FLOW,
                        ApiMethod.DESCRIBE_THROUGHPUT);
    }
}
