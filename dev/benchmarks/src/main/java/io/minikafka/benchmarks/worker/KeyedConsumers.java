package io.minikafka.benchmarks.worker;

import io.confluent.parallelconsumer.PCRetriableException;
import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.listener.Listener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Ways to run handlers at once and keep the order of each key. A failed record is retried for ever, first after a second. */
enum KeyedConsumers {
    LISTENER {
        @Override
        Running start(Map<String, Object> settings, String topic, int handlers, Handler handler) {
            return Listener.<String, String>forGroup(settings, topic)
                    .deserializers(new StringDeserializer(), new StringDeserializer())
                    .concurrency(handlers)
                    .retries(Integer.MAX_VALUE, Duration.ofSeconds(1))
                    .start(record -> {
                        if (!handler.handle(record.key(), record.value())) {
                            throw new IllegalStateException("not yet");
                        }
                    })::close;
        }
    },
    /** Confluent's, on Kafka's consumer, with a buffer as large as the listener's. */
    PARALLEL_CONSUMER {
        @Override
        Running start(Map<String, Object> settings, String topic, int handlers, Handler handler) {
            var text = new org.apache.kafka.common.serialization.StringDeserializer();
            ParallelStreamProcessor<String, String> processor =
                    ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<String, String>builder()
                            .consumer(new KafkaConsumer<>(settings, text, text))
                            .ordering(ParallelConsumerOptions.ProcessingOrder.KEY)
                            .maxConcurrency(handlers)
                            .messageBufferSize(10_000)
                            .ignoreReflectiveAccessExceptionsForAutoCommitDisabledCheck(true)
                            .build());
            processor.subscribe(List.of(topic));
            processor.poll(polled -> {
                if (!handler.handle(polled.key(), polled.value())) {
                    throw new PCRetriableException("not yet");
                }
            });
            return processor::closeDontDrainFirst;
        }
    },
    /** A consumer and a thread for each of as many partitions as there are handlers. It neither retries nor commits. */
    POLL_LOOPS {
        @Override
        Running start(Map<String, Object> settings, String topic, int handlers, Handler handler) {
            AtomicBoolean closed = new AtomicBoolean();
            List<CompletableFuture<Void>> loops = IntStream.range(0, handlers)
                    .mapToObj(partition -> CompletableFuture.runAsync(
                            () -> loop(settings, new TopicPartition(topic, partition), handler, closed),
                            task -> new Thread(task, "poll-loop-" + partition).start()))
                    .toList();
            return () -> {
                closed.set(true);
                loops.forEach(CompletableFuture::join);
            };
        }
    };

    interface Handler {
        /** Returns false for a failure. */
        boolean handle(String key, String value);
    }

    interface Running {
        void close();
    }

    /** Each way reads as a group of its own. */
    Running start(Parameters parameters, Handler handler) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                parameters.address(),
                "group.id",
                parameters.topic() + "-" + this,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false");
        return start(settings, parameters.topic(), parameters.number("handlers"), handler);
    }

    abstract Running start(Map<String, Object> settings, String topic, int handlers, Handler handler);

    private static void loop(
            Map<String, Object> settings, TopicPartition partition, Handler handler, AtomicBoolean closed) {
        try (var consumer = new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            while (!closed.get()) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    if (!closed.get()) {
                        handler.handle(record.key(), record.value());
                    }
                }
            }
        }
    }
}
