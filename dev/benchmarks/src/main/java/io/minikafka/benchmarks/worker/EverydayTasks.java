package io.minikafka.benchmarks.worker;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Common loads with Apache Kafka's clients. Each task returns its number of operations as {@code records}, and its {@code seconds}. */
final class EverydayTasks {
    private static final int PATIENCE_SECONDS = 60;

    private interface Client {
        /** Returns the number of its operations. */
        long run(int number) throws Exception;
    }

    private interface Operation<C> {
        void run(C client, long count) throws Exception;
    }

    private EverydayTasks() {}

    /** One producer sends records with different keys as fast as it can. */
    static Map<String, Double> keyed(Parameters parameters) {
        Acknowledged acknowledged = new Acknowledged();
        Callback callback = (metadata, failure) -> acknowledged.done(failure);
        Values values = parameters.values();
        String topic = parameters.topic();
        try (KafkaProducer<byte[], byte[]> producer = producer(parameters)) {
            producer.partitionsFor(topic);
            Stopwatch watch = parameters.seconds();
            for (long sent = 0; !watch.isOver(); sent++) {
                byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(sent).array();
                producer.send(new ProducerRecord<>(topic, key, values.get(sent)), callback);
            }
            producer.flush();
            return result(acknowledged.count(), watch);
        }
    }

    /** The same at a fixed rate. Returns only the percentiles of the time from when a record was due, without the first second. */
    static Map<String, Double> keyedAtRate(Parameters parameters) {
        int rate = parameters.number("rate");
        long records = rate * (parameters.number("seconds") + 1L);
        Acknowledged acknowledged = new Acknowledged();
        Micros latencies = new Micros();
        Values values = parameters.values();
        String topic = parameters.topic();
        try (KafkaProducer<byte[], byte[]> producer = producer(parameters)) {
            producer.partitionsFor(topic);
            long startNanos = System.nanoTime();
            for (long sent = 0; sent < records; sent++) {
                long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(sent) / rate;
                boolean counts = sent >= rate;
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(sent).array();
                producer.send(new ProducerRecord<>(topic, key, values.get(sent)), (metadata, failure) -> {
                    if (counts) {
                        latencies.addNanos(System.nanoTime() - dueNanos);
                    }
                    acknowledged.done(failure);
                });
            }
        }
        acknowledged.count(); // fails if a write has
        return latencies.percentiles();
    }

    /** Each producer waits for the acknowledgement of a record before it sends the next. Redis and RabbitMQ have their own clients. */
    static Map<String, Double> oneAtATime(String system, Parameters parameters) throws Exception {
        Values values = parameters.values();
        String topic = parameters.topic();
        if (system.equals("redis")) {
            return inLoops(
                    parameters,
                    number -> new RedisStream(parameters.address(), topic),
                    (stream, count) -> stream.send(values.get(count)));
        }
        if (system.equals("rabbit")) {
            RabbitQueues queues = new RabbitQueues();
            queues.create(parameters.address(), topic, 1, Map.of());
            return inLoops(
                    parameters,
                    number -> queues.producer(parameters.address(), Map.of(), new Acknowledged()),
                    (producer, count) -> {
                        producer.send(topic, values.get(count));
                        producer.flush();
                    });
        }
        return inLoops(
                parameters,
                number -> producer(parameters),
                (producer, count) -> producer.send(new ProducerRecord<>(topic, values.get(count)))
                        .get());
    }

    /** Each consumer commits offsets in a loop, for a group of its own. */
    static Map<String, Double> commits(Parameters parameters) throws Exception {
        TopicPartition partition = new TopicPartition(parameters.topic(), 0);
        return inLoops(
                parameters,
                number -> consumer(parameters, Map.of("group.id", "commits-" + number, "enable.auto.commit", "false")),
                (consumer, count) -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(count))));
    }

    /** Each client repeats the operation on a thread of its own. Its first operation connects it, and is not timed. */
    private static <C extends AutoCloseable> Map<String, Double> inLoops(
            Parameters parameters, IntFunction<C> newClient, Operation<C> operation) throws Exception {
        List<C> clients = IntStream.range(0, parameters.number("clients"))
                .mapToObj(newClient)
                .toList();
        try {
            for (C client : clients) {
                operation.run(client, 0);
            }
            Stopwatch watch = parameters.seconds();
            List<Future<Long>> loops = start(parameters, number -> {
                long count = 0;
                while (!watch.isOver()) {
                    operation.run(clients.get(number), ++count);
                }
                return count;
            });
            return result(sum(loops, parameters), watch);
        } finally {
            for (C client : clients) {
                client.close();
            }
        }
    }

    /** Consumers wait at the end of a partition that gets records at a fixed rate. Also returns the percentiles of their latency. */
    static Map<String, Double> tail(Parameters parameters) throws Exception {
        long records = (long) parameters.number("rate") * parameters.number("seconds");
        long pauseNanos = TimeUnit.SECONDS.toNanos(1) / parameters.number("rate");
        Micros latencies = new Micros();
        CountDownLatch atEnd = new CountDownLatch(parameters.number("clients"));
        List<Future<Long>> consumers = start(parameters, number -> receive(parameters, records, atEnd, latencies));
        if (!atEnd.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException("the consumers have not found the end of the partition");
        }
        Acknowledged acknowledged = new Acknowledged();
        try (KafkaProducer<byte[], byte[]> producer = producer(parameters)) {
            producer.partitionsFor(parameters.topic());
            Stopwatch watch = parameters.seconds();
            for (long sent = 0; sent < records; sent++) {
                LockSupport.parkNanos(sent * pauseNanos - watch.nanos());
                byte[] value =
                        ByteBuffer.allocate(100).putLong(System.nanoTime()).array();
                producer.send(
                        new ProducerRecord<>(parameters.topic(), value),
                        (metadata, failure) -> acknowledged.done(failure));
            }
            producer.flush();
            sum(consumers, parameters);
            Map<String, Double> figures = new HashMap<>(result(acknowledged.count(), watch));
            figures.putAll(latencies.percentiles());
            return figures;
        }
    }

    private static long receive(Parameters parameters, long records, CountDownLatch atEnd, Micros latencies) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(parameters, Map.of())) {
            consumer.assignment().forEach(consumer::position);
            atEnd.countDown();
            long received = 0;
            while (received < records) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    long nanos =
                            System.nanoTime() - ByteBuffer.wrap(record.value()).getLong();
                    synchronized (latencies) {
                        latencies.addNanos(nanos);
                    }
                    received++;
                }
            }
            return received;
        }
    }

    private static List<Future<Long>> start(Parameters parameters, Client client) {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Long>> running = new ArrayList<>();
        for (int i = 0; i < parameters.number("clients"); i++) {
            int number = i;
            running.add(threads.submit(() -> client.run(number)));
        }
        threads.shutdown();
        return running;
    }

    private static long sum(List<Future<Long>> clients, Parameters parameters)
            throws InterruptedException, ExecutionException, TimeoutException {
        long sum = 0;
        for (Future<Long> client : clients) {
            sum += client.get(parameters.number("seconds") + (long) PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        return sum;
    }

    private static Map<String, Double> result(long operations, Stopwatch watch) {
        return Map.of("records", (double) operations, "seconds", watch.seconds());
    }

    private static KafkaProducer<byte[], byte[]> producer(Parameters parameters) {
        return new KafkaProducer<>(
                KafkaClients.settings(parameters.address(), parameters.map("settings")),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private static KafkaConsumer<byte[], byte[]> consumer(Parameters parameters, Map<String, String> settings) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                KafkaClients.settings(parameters.address(), settings),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(List.of(new TopicPartition(parameters.topic(), 0)));
        return consumer;
    }
}
