package io.minikafka.broker.feature.streams.api;

import io.minikafka.broker.feature.streams.TopicCreator;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Responder;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends {@code createTopics} in the name of a client, on its event loop, so that ACLs, limits and the audit log apply. */
record CallerTopicCreator(Dispatcher dispatcher, Client client) implements TopicCreator {
    /** A later heartbeat may try again even if the client's event loop has dropped the request. */
    private static final long TIMEOUT_S = 60;

    private static final int MAX_REASON_CHARS = 1_000;

    @Override
    public CompletableFuture<Optional<String>> create(List<ManagedTopic> topics) {
        CreateTopics.Request request = new CreateTopics.Request(
                topics.stream()
                        .map(topic -> new CreateTopics.Topic(
                                topic.name(),
                                topic.partitions(),
                                topic.replicationFactor() == 0 ? -1 : topic.replicationFactor(),
                                topic.configs()))
                        .toList(),
                false);
        CompletableFuture<Optional<String>> refusal = new CompletableFuture<>();
        client.onLoop(() -> dispatcher.dispatchPart(client, ApiMethod.CREATE_TOPICS, request, new Outcome(refusal)));
        return refusal.completeOnTimeout(
                        Optional.of("there was no result within " + TIMEOUT_S + " s"), TIMEOUT_S, TimeUnit.SECONDS)
                .thenApply(reason -> reason.map(text -> Phrases.shortened(text, MAX_REASON_CHARS)));
    }

    private record Outcome(CompletableFuture<Optional<String>> refusal) implements Responder<ApiMessage> {
        /** A topic that exists is no refusal: the coordinator is about to learn of it. */
        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            refusal.complete(((CreateTopics.Result) result)
                    .topics.stream()
                            .flatMap(topic -> topic.error.stream())
                            .filter(error -> error.code != ErrorCode.TOPIC_ALREADY_EXISTS)
                            .map(error -> error.message)
                            .findFirst());
            return result.firstError();
        }

        @Override
        public void error(BrokerException failure) {
            refusal.complete(Optional.of(failure.getMessage()));
        }

        @Override
        public void none() {
            refusal.complete(Optional.empty());
        }
    }
}
