package io.minikafka.producer;

import io.minikafka.common.api.Produce;
import io.minikafka.common.api.TransactionalProducer;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One {@code produce} request, and the result of each of its batches.
 *
 * <p>Threads: the event loop.
 */
final class ProduceCall {
    private final Connection connection;
    private final Optional<TransactionalProducer> transaction;
    private final int maxBytes;
    private final int maxBatches;
    private final List<Element> elements = new ArrayList<>();
    private int bytes;

    ProduceCall(Connection connection, Optional<TransactionalProducer> transaction, int maxBytes, int maxBatches) {
        this.connection = connection;
        this.transaction = transaction;
        this.maxBytes = maxBytes;
        this.maxBatches = maxBatches;
    }

    /** One batch and its result: the offset, or the error. */
    static final class Element {
        final PartitionSender partition;
        final ProducerBatch batch;
        private Produce.Written written; // null if it failed
        private BrokerException error; // null if it was written
        private boolean answered = true;

        Element(PartitionSender partition, ProducerBatch batch) {
            this.partition = partition;
            this.batch = batch;
        }

        Optional<BrokerException> error() {
            return Optional.ofNullable(error);
        }

        /** False if there was no answer: then the broker may have written the batch. */
        boolean isAnswered() {
            return answered;
        }

        /** The result of a batch without an error. */
        Produce.Written written() {
            return written;
        }
    }

    /** The largest size of one more batch; 0 if the request is full. The first batch may have any size. */
    long freeBytes() {
        if (elements.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return elements.size() >= maxBatches ? 0 : maxBytes - bytes;
    }

    void add(PartitionSender partition, ProducerBatch batch) {
        elements.add(new Element(partition, batch));
        bytes += batch.sizeInBytes();
    }

    boolean isEmpty() {
        return elements.isEmpty();
    }

    /** The size of all batches. */
    int bytes() {
        return bytes;
    }

    /** The threads that wait for its records. */
    int blockedThreads() {
        int threads = 0;
        for (Element element : elements) {
            threads += element.batch.blockedThreads();
        }
        return threads;
    }

    List<Element> elements() {
        return elements;
    }

    /**
     * Sends the request. {@code onCompleted} is called when it is answered or has failed, and every element has its
     * result.
     */
    void send(int acks, Duration timeout, Consumer<ProduceCall> onCompleted) {
        List<Produce.Partition> partitions = new ArrayList<>(elements.size());
        ByteBuffer[] buffers = new ByteBuffer[elements.size()];
        for (int i = 0; i < buffers.length; i++) {
            ProducerBatch batch = elements.get(i).batch;
            buffers[i] = batch.bytes();
            partitions.add(new Produce.Partition(
                    elements.get(i).batch.partition.topic(),
                    elements.get(i).batch.partition.partition(),
                    elements.get(i).partition.topicId(),
                    batch.sizeInBytes(),
                    Optional.empty()));
        }
        int timeoutMs = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
        Produce.Request request = new Produce.Request(acks, timeoutMs, transaction, partitions);
        ByteBuf attachment = Unpooled.wrappedBuffer(buffers.length, buffers)
                .retain(); // our own reference shows whether the channel has released its one
        connection.call(request, attachment, timeout).whenComplete((reply, failure) -> {
            boolean released = attachment.refCnt() == 1;
            attachment.release();
            elements.forEach(element -> element.batch.requestCompleted(released));
            decide(reply, failure);
            onCompleted.accept(this);
        });
    }

    private void decide(Reply<Produce.Result> reply, Throwable failure) {
        if (failure != null) {
            failAll(BrokerException.of(failure));
            return;
        }
        try (reply) {
            List<Produce.Written> results = reply.result().partitions;
            if (results.size() != elements.size()) {
                failAll(new BrokerException(
                        ErrorCode.UNKNOWN_SERVER_ERROR,
                        "the broker answered " + results.size() + " batches of the " + elements.size() + " sent"));
                return;
            }
            for (int i = 0; i < results.size(); i++) {
                decide(elements.get(i), results.get(i));
            }
        }
    }

    private static void decide(Element element, Produce.Written result) {
        if (!result.partition.equals(element.batch.partition)) {
            element.error = new BrokerException(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "the broker answered for " + result.partition + " where " + element.batch.partition + " was asked");
        } else if (result.error.isPresent()) {
            element.error = result.error.get().exception();
        } else {
            element.written = result;
        }
    }

    private void failAll(BrokerException cause) {
        for (Element element : elements) {
            element.error = cause;
            element.answered = false;
        }
    }
}
