package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Acknowledgements;
import io.minikafka.broker.feature.queue.Delivery;
import io.minikafka.broker.feature.queue.FetchParams;
import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.Worker;
import io.minikafka.broker.feature.queue.core.Acknowledgement;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.records.JsonBudget;
import io.minikafka.broker.records.JsonRecords;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.PartitionOutcomes;
import io.minikafka.common.api.Receive;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * {@code receive}: locks records in the partitions that this broker leads. Record batches leave without a copy. Making records in
 * JSON takes long, so that is {@link Offload}.
 */
record ReceiveHandler(
        TopicRegistry topics,
        Queues queues,
        JsonRecords json,
        Dispatcher dispatcher,
        AcknowledgeHandler acknowledgements)
        implements Handler<Receive.Request, Receive.Result> {
    @Override
    public void handle(Receive.Request request, Exchange<Receive.Result> exchange) {
        Client client = exchange.client();
        Worker worker = request.untilDisconnect
                ? ConnectionWorkers.of(client, queues, request.group)
                : queues.worker(client.access(), request.group);
        new Call(request, exchange, worker, partitions(client.access(), request.topics)).begin();
    }

    /** @throws BrokerException if a topic is missing or forbidden, or if this broker leads no partition of any */
    private List<Partition> partitions(Access access, List<String> names) {
        List<Partition> led = new ArrayList<>();
        for (String topic : names) {
            int count = topics.partitionCount(access, AclOperation.READ, topic);
            if (count == 0) {
                topics.partition(access, AclOperation.READ, topic, 0); // says that it does not exist
            }
            for (int partition = 0; partition < count; partition++) {
                topics.find(access, AclOperation.READ, topic, partition).ifPresent(led::add);
            }
        }
        return led.isEmpty() ? List.of(topics.partition(access, AclOperation.READ, names.get(0), 0)) : led;
    }

    /** One request. On the client's event loop, except {@link #read}. */
    private final class Call {
        private final Receive.Request request;
        private final Exchange<Receive.Result> exchange;
        private final Client client;
        private final Worker worker;
        private final List<Partition> partitions;
        private final long startNanos = System.nanoTime();
        private List<PartitionOutcomes.Outcome> acknowledged = List.of();

        Call(Receive.Request request, Exchange<Receive.Result> exchange, Worker worker, List<Partition> partitions) {
            this.request = request;
            this.exchange = exchange;
            this.client = exchange.client();
            this.worker = worker;
            this.partitions = partitions;
        }

        private long waitedMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        }

        /** Acquires only after the acknowledgements are stored, so that a slow coordinator does not use up the time of new locks. */
        void begin() {
            if (request.acknowledge.isEmpty()) {
                fetch();
                return;
            }
            acknowledgements
                    .ranges(client, new Acknowledge.Request(request.group, request.acknowledge))
                    .thenAcceptAsync(
                            stored -> {
                                acknowledged = stored.partitions;
                                fetch();
                            },
                            client::onLoop)
                    .whenComplete((fetching, failure) -> {
                        if (failure != null) {
                            client.onLoop(() -> exchange.fail(BrokerException.of(failure)));
                        }
                    });
        }

        private Receive.Result result(
                List<Receive.Delivery> records, List<Receive.Partition> elements, Delivery delivery) {
            return new Receive.Result(
                    records,
                    elements,
                    delivery.lockMs(),
                    request.untilDisconnect ? Optional.of(acknowledged) : Optional.empty(),
                    delivery.transactionWaitMs());
        }

        private void fetch() {
            boolean isJson = request.format == Receive.Format.JSON;
            int maxBytes = exchange.maxFetchBytes(request.maxBytes);
            FetchParams params = new FetchParams(
                    partitions,
                    maxBytes == Exchange.NO_BATCHES ? 0 : request.maxRecords,
                    isJson ? Math.min(maxBytes, JsonRecords.MAX_RECORD_BYTES) : Math.max(0, maxBytes),
                    request.format == Receive.Format.WHOLE_BATCHES,
                    0,
                    (int) Math.max(0, request.maxWaitMs - waitedMs()));
            queues.fetch(client, worker, List.of(), params).whenComplete((delivery, failure) -> {
                if (failure != null) {
                    exchange.fail(BrokerException.of(failure));
                    return;
                }
                exchange.waitedUntil(dispatcher.requests().nanos());
                if (!isJson) {
                    finish(delivery, () -> replyWithBatches(delivery));
                } else if (delivery.parts().isEmpty()) {
                    finish(delivery, () -> replyWithNothing(delivery));
                } else {
                    exchange.holdResponses();
                    dispatcher.offload().readRecords(client, () -> read(delivery));
                }
            });
        }

        /** Runs {@code replying} unless the client has gone, and gives back all records that it has not sent. */
        private void finish(Delivery delivery, Runnable replying) {
            try (delivery) {
                if (client.isOpen()) {
                    replying.run();
                } else {
                    exchange.abandon();
                }
            } catch (Throwable t) { // nobody else would answer
                exchange.fail(BrokerException.of(t));
            }
        }

        private void replyWithBatches(Delivery delivery) {
            List<Receive.Partition> elements = new ArrayList<>();
            for (Delivery.Part part : delivery.parts()) {
                List<Receive.Range> ranges = part.ranges().stream()
                        .map(range -> new Receive.Range(range.first(), range.last(), range.deliveryCount()))
                        .toList();
                elements.add(new Receive.Partition(
                        idOf(part.partition()), part.region().sizeInBytes(), ranges, Optional.empty()));
            }
            delivery.failures().forEach((partition, failure) -> elements.add(failed(partition, failure)));
            exchange.reply(result(List.of(), elements, delivery), delivery.send());
        }

        /** A script that polls has to notice an error that retries cannot fix. */
        private void replyWithNothing(Delivery delivery) {
            delivery.failures().values().stream()
                    .filter(failure -> !failure.retriable())
                    .findFirst()
                    .ifPresentOrElse(exchange::fail, () -> replyWithBatches(delivery));
        }

        /** On the worker thread. It changes nothing, since it may be called again. */
        private void read(Delivery delivery) {
            Runnable replying;
            try {
                JsonBudget budget = json.newBudget(1, request.maxBytes, client);
                List<JsonDelivery> jsonDeliveries = delivery.parts().stream()
                        .map(part -> JsonDelivery.read(part, json, budget))
                        .toList();
                replying = () -> replyWithJson(delivery, jsonDeliveries);
            } catch (YieldException e) {
                throw e;
            } catch (Throwable t) { // errors too: the next request may succeed after an OutOfMemoryError
                replying = () -> exchange.fail(BrokerException.of(t));
            }
            Runnable reply = replying;
            client.onLoopNow(() -> finish(delivery, reply));
        }

        private void replyWithJson(Delivery delivery, List<JsonDelivery> jsonDeliveries) {
            List<Receive.Delivery> records = new ArrayList<>();
            List<Receive.Partition> failed = new ArrayList<>();
            List<Acknowledgements> gaps = new ArrayList<>();
            for (JsonDelivery read : jsonDeliveries) {
                List<Acknowledgement> own = read.addTo(records, delivery.lock());
                if (!own.isEmpty()) {
                    gaps.add(new Acknowledgements(read.part().partition(), own));
                }
                read.error().ifPresent(error -> failed.add(failed(read.part().partition(), error)));
                delivery.giveBack(read.part(), read.end());
            }
            delivery.failures().forEach((partition, failure) -> failed.add(failed(partition, failure)));
            delivery.send().forEach(LogRegion::close);
            if (!gaps.isEmpty()) {
                queues.acknowledge(client, worker, gaps); // if it fails, they come again
            }
            boolean mayGoOn = waitedMs() < Math.max(request.maxWaitMs, Receive.DEFAULT_WAIT_MS)
                    && !client.inFlight().isDraining();
            if (records.isEmpty() && failed.isEmpty() && mayGoOn) { // only gaps: the queue is not empty yet
                exchange.endHolds();
                fetch();
            } else {
                exchange.reply(result(records, failed, delivery));
            }
        }
    }

    private static Receive.Partition failed(Partition partition, BrokerException failure) {
        return new Receive.Partition(idOf(partition), 0, List.of(), Optional.of(RpcError.of(failure)));
    }

    private static TopicIdPartition idOf(Partition partition) {
        return new TopicIdPartition(partition.id(), partition.topicId());
    }
}
