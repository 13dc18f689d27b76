package io.minikafka.benchmarks.worker;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A stream of NATS JetStream in files, through jnats. As a Kafka consumer, its consumer acknowledges no single record. */
record NatsStream(
        String subject,
        JetStream sender,
        JetStreamSubscription receiver,
        List<Connection> connections,
        Acknowledged acknowledged)
        implements StreamClients {
    static NatsStream create(String address, String stream)
            throws IOException, InterruptedException, JetStreamApiException {
        Connection sending = Nats.connect("nats://" + address);
        Connection receiving = Nats.connect("nats://" + address);
        sending.jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name(stream)
                        .subjects(stream)
                        .storageType(StorageType.File)
                        .build());
        JetStreamSubscription receiver = receiving
                .jetStream()
                .subscribe(
                        stream,
                        ConsumerConfiguration.builder()
                                .ackPolicy(AckPolicy.None)
                                .buildPushSubscribeOptions());
        return new NatsStream(stream, sending.jetStream(), receiver, List.of(sending, receiving), new Acknowledged());
    }

    @Override
    public void send(byte[] value) {
        sender.publishAsync(subject, value)
                .whenComplete((ack, failure) -> acknowledged.done(failure == null ? null : new IOException(failure)));
    }

    @Override
    public void receive(Consumer<byte[]> values) throws InterruptedException {
        Message message = receiver.nextMessage(Duration.ofSeconds(1));
        if (message != null) {
            values.accept(message.getData());
        }
    }

    @Override
    public void close() {
        acknowledged.count(); // first, because closing cancels the requests that still wait
        try {
            for (Connection connection : connections) {
                connection.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
