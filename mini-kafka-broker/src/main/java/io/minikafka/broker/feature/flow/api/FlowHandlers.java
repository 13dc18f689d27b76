package io.minikafka.broker.feature.flow.api;

import static io.minikafka.common.acl.AclOperation.DESCRIBE;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.flow.FlowRecorder;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.DescribeFlow;
import io.minikafka.common.api.DescribeMirrors;
import io.minikafka.common.api.DescribeThroughput;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.rpc.Futures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Checks the permissions, and collects the parts of all brokers. A broker that fails is reported as missing.
 *
 * @param cluster empty on a single broker
 */
public record FlowHandlers(FeatureContext broker, Optional<Forwarder> cluster, FlowRecorder recorder)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        dispatcher.with(ApiMethod.DESCRIBE_FLOW, this::flow).with(ApiMethod.DESCRIBE_THROUGHPUT, this::throughput);
    }

    private void flow(DescribeFlow.Request request, Exchange<DescribeFlow.Result> exchange) {
        Client client = exchange.client();
        Access access = client.access();
        request.topic.ifPresent(topic -> requireTopic(access, topic));
        CompletableFuture<DescribeFlow.Result> own =
                broker.sampler().whenSampled(() -> recorder.flow(access, request.topic));
        exchange.replyWith(
                request.own
                        ? own
                        : withOthers(client, own, new DescribeFlow.Request(request.topic, true), part -> part.missing)
                                .thenApply(Sums::ofFlow)
                                .thenCompose(flow -> withMirrors(client, flow)));
    }

    /** If the mirrors cannot be described, their lag stays unknown. */
    private CompletableFuture<DescribeFlow.Result> withMirrors(Client client, DescribeFlow.Result flow) {
        if (flow.writers.stream().noneMatch(link -> link.kind.equals(DescribeFlow.Link.MIRROR))
                || !client.access().allowsCluster(DESCRIBE)) {
            return CompletableFuture.completedFuture(flow);
        }
        return new CallsOfClient(client, broker.dispatcher(), cluster)
                .calling(new DescribeMirrors.Request())
                .thenApply(
                        described -> Sums.withMirrors(flow, described.fields.list("mirrors", MirrorDescription::new)))
                .exceptionally(failure -> flow);
    }

    private void throughput(DescribeThroughput.Request request, Exchange<DescribeThroughput.Result> exchange) {
        Client client = exchange.client();
        Access access = client.access();
        if (request.topic.isPresent() && request.groupId.isPresent()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS, "the request has topic and groupId; allowed: one of them");
        } else if (request.topic.isPresent()) {
            requireTopic(access, request.topic.get());
        } else if (request.groupId.isPresent()) {
            access.require(DESCRIBE, ResourceType.GROUP, request.groupId.get());
        } else {
            access.requireCluster(DESCRIBE);
        }
        CompletableFuture<DescribeThroughput.Result> own =
                broker.sampler().whenSampled(() -> recorder.throughput(access, request));
        DescribeThroughput.Request ofOthers =
                new DescribeThroughput.Request(request.topic, request.groupId, request.hours, true);
        exchange.replyWith(
                request.own
                        ? own
                        : withOthers(client, own, ofOthers, part -> part.missing)
                                .thenApply(Sums::ofThroughput));
    }

    private void requireTopic(Access access, String topic) {
        access.require(DESCRIBE, ResourceType.TOPIC, topic);
        if (broker.registry().topicId(topic).isEmpty()) {
            throw new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "there is no topic " + topic);
        }
    }

    /** Fails only if this broker's part does. */
    private <R extends ApiMessage> CompletableFuture<Sums.Parts<R>> withOthers(
            Client client, CompletableFuture<R> own, ApiRequest<R> request, Function<R, List<String>> missing) {
        Map<Integer, CompletableFuture<R>> parts = new TreeMap<>();
        cluster.ifPresent(all -> all.brokers().askOthers(client, request).forEach(parts::put));
        parts.put(broker.config().brokerId(), own);
        return Futures.allOf(parts.values())
                .exceptionally(anyFailure -> null)
                .thenCombine(own, (done, _) -> Sums.Parts.of(parts, missing));
    }
}
