package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerFencedException;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Copies records from one topic to another, each exactly once: in transactions with the offsets. Aborts every fifth
 * transaction or so. Runs on a thread of its own until it is closed.
 */
public final class TransactionalCopier implements AutoCloseable {
    private final MiniKafkaConsumer<String, String> consumer;
    private final MiniKafkaProducer<String, String> producer;
    private final String from;
    private final String to;
    private final Random random;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicInteger commits = new AtomicInteger();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Thread thread = new Thread(this::run, "copier");

    /** Others with the same {@code name} are fenced. */
    TransactionalCopier(Clients clients, String name, String from, String to, Random random) {
        this.consumer = clients.consumer(
                "group.id",
                "copiers",
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                "false",
                "max.poll.records",
                "20");
        this.producer = clients.producer("transactional.id", name, "max.block.ms", "120000");
        this.from = from;
        this.to = to;
        this.random = random;
        thread.setDaemon(true);
        thread.start();
    }

    /** Copies until it is killed, or has failed: ADDRESS NAME FROM TO SEED. */
    public static void main(String... args) throws InterruptedException {
        TransactionalCopier copier = new TransactionalCopier(
                new Clients(args[0]), args[1], args[2], args[3], new Random(Long.parseLong(args[4])));
        copier.thread.join();
        copier.failures.forEach(Throwable::printStackTrace);
    }

    private void run() {
        try (consumer;
                producer) {
            producer.initTransactions();
            consumer.subscribe(List.of(from));
            while (!closing.get()) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                if (!records.isEmpty()) {
                    copy(records);
                }
            }
        } catch (ProducerFencedException e) {
            closing.set(true); // another copier has its place
        } catch (Throwable t) {
            failures.add(t);
        }
    }

    private void copy(ConsumerRecords<String, String> records) {
        producer.beginTransaction();
        try {
            for (ConsumerRecord<String, String> record : records) {
                producer.send(new ProducerRecord<>(to, record.partition(), record.key(), record.value()));
            }
            producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
            if (random.nextInt(5) > 0) {
                producer.commitTransaction();
                commits.incrementAndGet();
                return;
            }
        } catch (ProducerFencedException e) {
            throw e;
        } catch (BrokerException e) {
            // abort and read again
        }
        producer.abortTransaction();
        readAgain();
    }

    private void readAgain() {
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
        for (TopicPartition partition : consumer.assignment()) {
            OffsetAndMetadata offset = committed.get(partition);
            consumer.seek(partition, offset == null ? 0 : offset.offset());
        }
    }

    int commits() {
        return commits.get();
    }

    @Override
    public void close() {
        closing.set(true);
        try {
            thread.join(TimeUnit.SECONDS.toMillis(60));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        assertThat(thread.isAlive()).isFalse();
        assertThat(failures).isEmpty();
    }
}
