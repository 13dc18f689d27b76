package io.minikafka.compatibility.adapters;

import io.minikafka.common.error.BrokerException;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.RecordDeserializationException.DeserializationExceptionOrigin;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;

/** Converts our exceptions to Kafka's, by their class or error code alone. Ours is attached as suppressed. */
final class Failures {
    private Failures() {}

    /** Calls our client. */
    static <T> T get(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            throw (RuntimeException) toKafka(e);
        }
    }

    /** Calls our client. */
    static void run(Runnable call) {
        get(() -> {
            call.run();
            return null;
        });
    }

    /** Calls the test from our client. If the test lets an exception of that client escape, the client sees its own exception again. */
    static void callBack(Runnable call) {
        try {
            call.run();
        } catch (KafkaException e) {
            for (Throwable attached : e.getSuppressed()) {
                if (attached instanceof RuntimeException ours && counterpart(ours) != null) {
                    throw ours;
                }
            }
            throw e;
        }
    }

    static UnsupportedOperationException missing(String method) {
        return new UnsupportedOperationException("our client has no method " + method);
    }

    /** Returns the argument if it is null or needs no conversion. */
    static Exception toKafka(Exception failure) {
        if (failure instanceof IllegalStateException) {
            return Wording.of(failure)
                    .<Exception>map(message -> new IllegalStateException(message, failure))
                    .orElse(failure);
        }
        KafkaException kafkas = counterpart(failure);
        if (kafkas == null) {
            return failure;
        }
        kafkas.addSuppressed(failure);
        if (kafkas.getCause() == null && failure.getCause() instanceof Exception cause) {
            kafkas.initCause(toKafka(cause));
        }
        return kafkas;
    }

    private static KafkaException counterpart(Exception failure) {
        if (failure instanceof BrokerException e) {
            return withCode(e);
        } else if (failure instanceof io.minikafka.consumer.WakeupException) {
            return new WakeupException();
        } else if (failure instanceof io.minikafka.consumer.InterruptException
                || failure instanceof io.minikafka.producer.InterruptException) {
            return interrupt(failure.getMessage());
        } else if (failure instanceof io.minikafka.common.config.ConfigException) {
            return new ConfigException(failure.getMessage());
        } else if (failure instanceof io.minikafka.common.serialization.SerializationException) {
            return new SerializationException(failure.getMessage());
        } else if (failure instanceof io.minikafka.consumer.RecordDeserializationException e) {
            return new RecordDeserializationException(
                    DeserializationExceptionOrigin.valueOf(e.origin().name()),
                    ToKafka.partition(e.topicPartition()),
                    e.offset(),
                    e.timestamp(),
                    TimestampType.valueOf(e.timestampType().name()),
                    e.keyBuffer(),
                    e.valueBuffer(),
                    ToKafka.headers(e.headers()),
                    e.getMessage(),
                    toKafka((Exception) e.getCause()));
        }
        return null;
    }

    private static KafkaException withCode(BrokerException failure) {
        String message = Wording.of(failure).orElse(failure.getMessage());
        if (failure instanceof io.minikafka.consumer.CommitFailedException) {
            return new CommitFailedException(message);
        } else if (failure instanceof io.minikafka.producer.ProducerClosedException) {
            return new KafkaException(message);
        } else if (failure instanceof io.minikafka.producer.BufferExhaustedException) {
            return new BufferExhaustedException(message);
        } else if (failure instanceof io.minikafka.consumer.NoOffsetForPartitionException e) {
            return new NoOffsetForPartitionException(ToKafka.partition(e.topicPartition()));
        } else if (failure instanceof io.minikafka.consumer.OffsetOutOfRangeException e) {
            return new OffsetOutOfRangeException(message, Map.of(ToKafka.partition(e.topicPartition()), e.offset()));
        } else if (failure instanceof io.minikafka.consumer.LogTruncationException e) {
            TopicPartition partition = ToKafka.partition(e.topicPartition());
            return new LogTruncationException(
                    message,
                    Map.of(partition, e.offset()),
                    Map.of(partition, new OffsetAndMetadata(e.divergentOffset())));
        }
        return Errors.forCode((short) failure.code().number()).exception(message);
    }

    /** Kafka's constructor interrupts the thread, which would hide it if our client had not. */
    private static InterruptException interrupt(String message) {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        InterruptException kafkas = new InterruptException(message);
        if (!wasInterrupted) {
            Thread.interrupted();
        }
        return kafkas;
    }
}
