package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.RecordOutput;
import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Headers;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test is the polling thread and the handlers, and answers each transaction. */
@Timeout(60)
final class TransactionCommitsTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private record Transaction(List<String> outputs, long offset, CompletableFuture<Void> answer) {}

    private final BlockingQueue<Transaction> transactions = new LinkedBlockingQueue<>();
    private final Semaphore wakeups = new Semaphore(0);
    private final Buffer<String, String> buffer = new Buffer<>(10, 1, 100, 1 << 20, Schedule.Admission.GROWING);
    private final Shutdown shutdown = new Shutdown(ListenerBuilder.Kind.GROUP, "billing", buffer, Duration.ZERO);
    private final Outputs<String, String, String> outputs =
            new Outputs<>(record -> List.of("bill-" + record.offset()), new ScriptedWriter(), "transactions");
    private final TransactionCommits commits =
            new TransactionCommits(consumer(), buffer, outputs, shutdown, Duration.ofDays(1));
    private Cursor cursor = newCursor();
    private int memberEpoch = 1;

    @AfterEach
    void endsTheThread() {
        transactions.forEach(transaction -> transaction.answer.complete(null));
        outputs.close();
    }

    @Test
    void handlersGoOnDuringATransactionAndTheNextOneTakesTheirResultsInOrder() throws Exception {
        List<Turn<String, String>> turns = read(5);
        finish(turns.get(0));
        Transaction first = next();

        for (int offset : List.of(4, 2, 1)) {
            finish(turns.get(offset));
            poll();
        }
        answer(first);
        Transaction second = next();

        assertThat(List.of(first.outputs, second.outputs))
                .containsExactly(List.of("bill-0"), List.of("bill-1", "bill-2"));
        assertThat(List.of(first.offset, second.offset)).containsExactly(1L, 3L);
        assertThat(commits.waitNanos()).isNotZero();
        answer(second);
        poll();
        assertThat(commits.waitNanos()).isZero();
    }

    @Test
    void noResultIsCommittedAfterThoseOfAFailedTransaction() throws Exception {
        List<Turn<String, String>> turns = read(3);
        finish(turns.get(0));
        Transaction failed = next();
        finish(turns.get(1));

        failed.answer.completeExceptionally(new BrokerException(ErrorCode.TRANSACTION_ABORTABLE, "timed out"));
        commitLast();

        assertThat(transactions).isEmpty();
        assertThat(cursor.hasPosition()).isFalse();
        assertThat(buffer.unfinished()).isZero();
        assertThat(shutdown.hasFailed()).isFalse();
        assertThat(commits.waitNanos()).as("for the state STALLED").isNotZero();
    }

    @Test
    void aPartitionThatWasAssignedAgainDuringItsTransactionAsksForItsOffsetAgain() throws Exception {
        finish(read(1).get(0));
        Transaction running = next();

        cursor = newCursor();
        answer(running);
        commitLast();

        assertThat(cursor.hasPosition()).isFalse();
        assertThat(transactions).isEmpty();
    }

    @Test
    void aListenerThatIsNoMemberAnyMoreBeginsNoTransaction() throws Exception {
        finish(read(1).get(0));

        memberEpoch = -1;
        commitLast();

        assertThat(transactions).isEmpty();
    }

    /** Commits the first position, and begins a handler for each record. */
    private List<Turn<String, String>> read(int records) throws InterruptedException {
        answer(next());
        poll();
        assertThat(cursor.phase).isEqualTo(Cursor.Phase.READING);
        return IntStream.range(0, records)
                .mapToObj(offset -> {
                    Task<String, String> task =
                            new Task<>(new ConsumerRecord<>("orders", 0, offset, "key", "value"), offset, null, null);
                    cursor.skips(task, 0);
                    buffer.add(List.of(task));
                    cursor.moveTo(offset + 1L);
                    return buffer.take().orElseThrow();
                })
                .toList();
    }

    private void finish(Turn<String, String> turn) throws Exception {
        outputs.run(buffer.begin(turn));
        buffer.end(turn, turn.tasks, Task.Outcome.HANDLED);
    }

    private void poll() {
        commits.commitIfDue(List.of(cursor));
    }

    private void commitLast() {
        commits.commitLast(List.of(cursor), List.of(cursor), Duration.ofSeconds(30));
    }

    private Transaction next() throws InterruptedException {
        poll();
        return transactions.take();
    }

    private void answer(Transaction transaction) throws InterruptedException {
        transaction.answer.complete(null);
        wakeups.acquire();
    }

    private static Cursor newCursor() {
        Cursor created = new Cursor(new FakePartition(PARTITION), "billing");
        created.results = new Results();
        created.moveTo(0);
        return created;
    }

    private Consumer<?, ?> consumer() {
        return (Consumer<?, ?>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Consumer.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "groupMetadata" -> new ConsumerGroupMetadata("billing", memberEpoch, "member");
                    case "position" -> cursor.position();
                    case "wakeup" -> {
                        wakeups.release();
                        yield null;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    /** An output is only the name of its topic. */
    private final class ScriptedWriter implements RecordOutput.Writer<String> {
        @Override
        public SerializedRecord serialize(String record) {
            return new SerializedRecord(record, null, null, null, null, new Headers());
        }

        @Override
        public void commit(
                List<SerializedRecord> records,
                Map<TopicPartition, OffsetAndMetadata> offsets,
                ConsumerGroupMetadata member) {
            Transaction transaction = new Transaction(
                    records.stream().map(record -> record.topic).toList(),
                    offsets.get(PARTITION).offset(),
                    new CompletableFuture<>());
            transactions.add(transaction);
            transaction.answer.join();
        }

        @Override
        public void close() {}
    }
}
