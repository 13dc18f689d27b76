package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.disk.Checkpoints;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.record.AbortedFilter;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.Dump;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our broker on a log with transactions that Apache Kafka's own log has written. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class KafkasTransactionsTest {
    private static final int TRANSACTIONS = 60;
    private static final short VERSION = 2;
    private static final int COORDINATOR_EPOCH = 5;
    private static final long HANGING = 9; // the producer of a transaction that nobody has ended

    @TempDir
    private Path data;

    private final List<Long> committed = new ArrayList<>(); // the offsets of the records
    private UnifiedLog kafkas;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readersSeeWhatKafkasWouldSee(boolean cleanStop) throws IOException, InterruptedException {
        try (Broker broker = TestBroker.start(data);
                RawClient client = new RawClient(broker.address())) {
            BrokerTestBase.createTopic(client, "orders", 1);
        }
        long end = fillWithKafkasLog(data.resolve("orders-0"));
        if (cleanStop) {
            Checkpoints.replaceRow(data.resolve("recovery-point-offset-checkpoint"), "orders 0 0", "orders 0 " + end);
        } else {
            Files.delete(data.resolve("clean-shutdown"));
        }
        assertThat(Dump.run("--check", data.resolve("orders-0").toString()).out())
                .isEmpty();

        try (Broker broker = TestBroker.start(data)) {
            Partition orders = broker.state()
                    .registry()
                    .partition(Access.BROKER, AclOperation.READ, new TopicPartition("orders", 0));
            assertThat(orders.highWatermark()).isEqualTo(end);
            assertThat(orders.lastStableOffset()).isEqualTo(end - 1);
            assertThat(orders.transactions().open())
                    .extracting(OpenTransaction::producerId)
                    .containsExactly(HANGING);
            assertThat(visibleOffsets(orders)).isEqualTo(committed).hasSize(TRANSACTIONS + 1);
            assertThat(broker.metrics().scrape().join())
                    .containsPattern("(?m)^minikafka_transaction_oldest_open_seconds (?!0[.]0$)");
            assertThat(Thread.getAllStackTraces().keySet())
                    .as("which ends the transaction after 10 s, even if no producer has a transactional id here")
                    .extracting(Thread::getName)
                    .anyMatch(name -> name.startsWith("mini-kafka-transactions"));

            try (RawClient client = new RawClient(broker.address())) {
                client.call(
                        "abortTransaction", "{\"producerId\":" + HANGING + ",\"topic\":\"orders\",\"partition\":0}");
            }
            assertThat(orders.lastStableOffset()).isEqualTo(end + 1);
        }
    }

    private long fillWithKafkasLog(Path folder) throws IOException, InterruptedException {
        for (String suffix : List.of(".log", ".index", ".timeindex")) {
            Files.delete(folder.resolve("0".repeat(20) + suffix));
        }
        KafkaScheduler scheduler = new KafkaScheduler(1);
        scheduler.startup();
        try (BrokerTopicStats stats = new BrokerTopicStats()) {
            kafkas = UnifiedLog.create(
                    folder.toFile(),
                    new LogConfig(Map.of("segment.bytes", "1048576")),
                    0,
                    0,
                    scheduler,
                    stats,
                    Time.SYSTEM,
                    60_000,
                    new ProducerStateManagerConfig(86_400_000, false),
                    600_000,
                    new LogDirFailureChannel(1),
                    true,
                    Optional.empty());
            for (short epoch = 0; epoch < TRANSACTIONS; epoch++) {
                write(7, epoch);
                committed.add(write(8, epoch));
                end(7, epoch, ControlRecordType.ABORT);
                end(8, epoch, ControlRecordType.COMMIT);
                if (epoch % 20 == 10) {
                    kafkas.roll();
                }
            }
            committed.add(write(HANGING, (short) 0));
            end(HANGING, (short) 0, ControlRecordType.COMMIT);
            write(HANGING, (short) 1);
            long end = kafkas.logEndOffset();
            kafkas.prepareActiveSegmentForClose(); // trims the indexes, as a clean stop of Kafka does
            kafkas.close();
            return end;
        } finally {
            scheduler.shutdown();
        }
    }

    private long write(long producerId, short epoch) throws IOException {
        SimpleRecord record = new SimpleRecord(1_700_000_000_000L, null, new byte[100]);
        return kafkas.appendAsLeader(
                        MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, 0, record), 0)
                .firstOffset();
    }

    private void end(long producerId, short epoch, ControlRecordType type) {
        kafkas.appendAsLeader(
                MemoryRecords.withEndTransactionMarker(
                        producerId, (short) (epoch + 1), new EndTransactionMarker(type, COORDINATOR_EPOCH)),
                0,
                AppendOrigin.COORDINATOR,
                RequestLocal.noCaching(),
                VerificationGuard.SENTINEL,
                VERSION);
    }

    private static List<Long> visibleOffsets(Partition partition) {
        List<Long> visible = new ArrayList<>();
        for (long next = 0; next < partition.lastStableOffset(); ) {
            try (LogRegion region = partition.read(next, 1000, IsolationLevel.READ_COMMITTED)) {
                AbortedFilter aborted = new AbortedFilter(region.abortedTransactions());
                for (RecordBatch batch : RecordBatches.in(region.readFully())) {
                    if (!aborted.isAborted(batch) && !batch.isControl()) {
                        visible.add(batch.baseOffset());
                    }
                    next = batch.nextOffset();
                }
            }
        }
        return visible;
    }
}
