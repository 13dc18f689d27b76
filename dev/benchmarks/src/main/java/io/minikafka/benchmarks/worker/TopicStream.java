package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.function.Consumer;

/** A topic with one partition. */
record TopicStream(String topic, Clients.Sending producer, Clients.Receiving consumer, Acknowledged acknowledged)
        implements StreamClients {
    static TopicStream create(Clients clients, String address, String topic) {
        clients.createTopic(address, topic, 1, Map.of());
        Clients.Receiving consumer = clients.consumer(address, Map.of());
        consumer.assign(topic, 1);
        Acknowledged acknowledged = new Acknowledged();
        return new TopicStream(
                topic, clients.producer(address, Map.of("linger.ms", "0"), acknowledged), consumer, acknowledged);
    }

    @Override
    public void send(byte[] value) {
        producer.send(topic, 0, value);
    }

    @Override
    public void receive(Consumer<byte[]> values) {
        consumer.poll(1000, (partition, value) -> values.accept(value));
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
        acknowledged.count();
    }
}
