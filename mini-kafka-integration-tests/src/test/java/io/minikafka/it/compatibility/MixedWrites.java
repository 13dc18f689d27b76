package io.minikafka.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes with each codec, in transactions that commit or abort, and to topics with compaction and retention, on a thread of its own. */
final class MixedWrites implements AutoCloseable {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int KEYS = 7;
    private static final long PAUSE_NANOS = 50_000_000;

    final String codecs;
    final String transactions;
    final String compacted;
    final String retained;

    private final List<KafkaProducer<String, String>> producers;
    private final KafkaProducer<String, String> transactional;
    private final CompletableFuture<Void> writing;
    private volatile boolean ended; // written by the thread of the test

    MixedWrites(KafkaClients clients) throws Exception {
        codecs = clients.topic("codecs", 3);
        transactions = clients.topic("transactions", 2);
        compacted = clients.topic(
                "compacted", 1, "cleanup.policy=compact", "segment.ms=300", "min.cleanable.dirty.ratio=0.01");
        retained = clients.topic("retained", 1, "retention.ms=1000", "segment.ms=300");
        producers = CODECS.stream()
                .map(codec -> clients.producer("compression.type=" + codec))
                .toList();
        transactional = clients.producer("transactional.id=" + transactions);
        writing = CompletableFuture.runAsync(this::write, task -> new Thread(task, "mixed writes").start());
    }

    private void write() {
        transactional.initTransactions();
        for (int round = 0; !ended; round++) {
            for (int i = 0; i < producers.size(); i++) {
                KafkaProducer<String, String> producer = producers.get(i);
                for (int copy = 0; copy < 3; copy++) {
                    String value = CODECS.get(i) + " " + round + " " + copy;
                    ProducerRecord<String, String> record = new ProducerRecord<>(codecs, round % 3, null, value);
                    record.headers().add("codec", CODECS.get(i).getBytes(UTF_8));
                    producer.send(record);
                }
                producer.send(new ProducerRecord<>(compacted, "key " + (round + i) % KEYS, "round " + round));
                producer.send(new ProducerRecord<>(compacted, "once " + round + " " + i, "stays"));
                producer.send(new ProducerRecord<>(retained, "round " + round));
            }
            transact(round % 3 != 1, round);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        producers.forEach(KafkaProducer::flush);
    }

    private void transact(boolean commit, int round) {
        transactional.beginTransaction();
        for (int partition = 0; partition < 2; partition++) {
            transactional.send(
                    new ProducerRecord<>(transactions, partition, null, (commit ? "committed " : "aborted ") + round));
        }
        transactional.flush();
        if (commit) {
            transactional.commitTransaction();
        } else {
            transactional.abortTransaction();
        }
    }

    /** Returns when all is written, or throws what a transaction failed with. */
    void end() {
        ended = true;
        writing.join();
    }

    @Override
    public void close() {
        ended = true;
        producers.forEach(producer -> producer.close(Duration.ZERO));
        transactional.close(Duration.ZERO);
    }
}
