package io.minikafka.broker.transaction;

import io.minikafka.common.api.TransactionalProducer;

/** A producer id with one of its epochs. */
public record ProducerIdAndEpoch(long producerId, short producerEpoch) {
    /** Stands for no producer id, as in Kafka's protocol. */
    public static final ProducerIdAndEpoch NONE = new ProducerIdAndEpoch(-1, (short) -1);

    static ProducerIdAndEpoch first(long producerId) {
        return new ProducerIdAndEpoch(producerId, (short) 0);
    }

    /** Only {@link ProducerEpochs} raises epochs. */
    ProducerIdAndEpoch next() {
        return new ProducerIdAndEpoch(producerId, (short) (producerEpoch + 1));
    }

    @Override
    public String toString() {
        return "producer " + producerId + " with epoch " + producerEpoch;
    }

    public static ProducerIdAndEpoch of(TransactionalProducer producer) {
        return new ProducerIdAndEpoch(producer.producerId, (short) producer.producerEpoch);
    }
}
