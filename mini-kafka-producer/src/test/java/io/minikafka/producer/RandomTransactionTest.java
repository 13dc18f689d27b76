package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.ScriptedServer.Verdict;
import io.minikafka.producer.ScriptedBroker.Plan;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Requests and answers get lost, and batches are refused, by chance under a seed: the log has each record of each committed
 * transaction once, in order, under the epoch of its transaction.
 */
@Tag("slow")
final class RandomTransactionTest extends ProducerTestBase {
    private static final int PARTITIONS = 3;
    private static final int TRANSACTIONS = 40;
    private static final List<Verdict> LOSSES =
            List.of(Verdict.DROP, Verdict.SERVE_SILENTLY, Verdict.CUT, Verdict.SERVE_AND_CUT);

    private final List<List<String>> committed = new ArrayList<>();

    static LongStream seeds() {
        return Seeds.range(4).stream();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void committedTransactionsAreWholeAndWrittenOnce(long seed) {
        Random random = new Random(seed);
        broker.createTopic("out", PARTITIONS);
        broker.verdicts(call -> call.method().equals("produce") ? Verdict.SERVE : verdict(random));
        broker.script(request -> plan(random));
        MiniKafkaProducer<String, String> producer = producer(
                "transactional.id",
                "copier-1",
                "batch.size",
                random.nextInt(4) * 150,
                "linger.ms",
                random.nextInt(2),
                "retry.backoff.max.ms",
                4,
                "request.timeout.ms",
                60);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            committed.add(new ArrayList<>());
        }

        producer.initTransactions();
        for (int i = 0; i < TRANSACTIONS; i++) {
            run(producer, i, random.nextInt(30), random.nextInt(5) == 0);
        }

        List<String> history = broker.coordinator().history();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            List<String> readable = broker.records("out", partition).stream()
                    .filter(record -> history.contains("commit " + record.batch.producerEpoch()))
                    .map(FakeLog.Stored::text)
                    .toList();
            assertThat(readable).as("partition %s, seed %s", partition, seed).isEqualTo(committed.get(partition));
        }
    }

    private void run(MiniKafkaProducer<String, String> producer, int transaction, int records, boolean aborts) {
        List<String> sent = new ArrayList<>();
        producer.beginTransaction();
        for (int i = 0; i < records; i++) {
            sent.add(transaction + "." + i);
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>("out", partition, null, transaction + "." + i));
            }
        }
        try {
            if (!aborts) {
                producer.commitTransaction();
                committed.forEach(all -> all.addAll(sent));
                return;
            }
        } catch (BrokerException e) {
            assertThat(e.code()).isEqualTo(ErrorCode.INVALID_RECORD);
        }
        producer.abortTransaction();
    }

    private static Verdict verdict(Random random) {
        return random.nextInt(5) == 0 ? LOSSES.get(random.nextInt(LOSSES.size())) : Verdict.SERVE;
    }

    private static Plan plan(Random random) {
        Plan plan = new Plan();
        int dice = random.nextInt(100);
        if (dice < 3) {
            plan.cutBeforeApplying();
        } else if (dice < 6) {
            plan.cutAfterApplying();
        } else if (dice < 7) {
            plan.neverAnswer();
        }
        return plan.fail(partition -> random.nextInt(100) < 5
                ? Optional.of(random.nextInt(4) == 0 ? ErrorCode.INVALID_RECORD : ErrorCode.CONCURRENT_TRANSACTIONS)
                : Optional.empty());
    }
}
