package io.minikafka.it.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.admin.TransactionState;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Header;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** The applications that write. At most one of them has an open transaction. */
final class Writer implements AutoCloseable {
    static final int KEYS = 3;

    private static final String ID = "writer";

    private final Site site;
    private final Shell shell;
    private final Ledger ledger;
    private final List<Entry> pending = new ArrayList<>();
    private Producer<String, String> transaction; // null if none is open

    /** The keys and the partitions take turns, beginning with {@code first}. Records with a size go to one partition. */
    record Records(String topic, int count, int first, int valueBytes, Optional<Delay> delay) {}

    Writer(Site site, Shell shell, Ledger ledger) {
        this.site = site;
        this.shell = shell;
        this.ledger = ledger;
    }

    void write(Records records) {
        try (Producer<String, String> producer = producer(site.settings())) {
            send(producer, records, false).forEach(entry -> entry.partition.add(entry.offset, entry.key, entry.value));
        }
    }

    /** Begins a transaction unless one is open, and leaves it open. */
    void writeInTransaction(Records records) {
        if (transaction == null) {
            Map<String, String> settings = site.settings();
            settings.put("transactional.id", ID);
            transaction = producer(settings);
            transaction.initTransactions();
            transaction.beginTransaction();
        }
        try {
            pending.addAll(send(transaction, records, true));
        } catch (BrokerException | CompletionException e) {
            shell.note("the transaction fails: " + e.getMessage());
            endTransaction(false);
        }
    }

    private List<Entry> send(Producer<String, String> producer, Records records, boolean inTransaction) {
        Topic topic = ledger.topic(records.topic());
        Optional<Map.Entry<String, String>> delay = records.delay().map(form -> form.header(Instant.now()));
        List<Header> headers =
                delay
                        .map(header ->
                                new Header(header.getKey(), header.getValue().getBytes(UTF_8)))
                        .stream()
                        .toList();
        List<Entry> sent = new ArrayList<>();
        for (int i = records.first(); i < records.first() + records.count(); i++) {
            Partition partition =
                    topic.partition(records.valueBytes() > 0 ? 0 : i % Math.max(1, topic.partitions.size()));
            String key = "k" + i % KEYS;
            String value = ledger.nextValue(records.valueBytes());
            if (inTransaction) {
                ledger.uncommitted.add(value);
            }
            var written = producer.send(new ProducerRecord<>(topic.name, partition.number, key, value, headers));
            producer.flush();
            sent.add(new Entry(partition, written.join().offset(), key, value));
        }
        shell.note("a producer writes "
                + sent.stream()
                        .map(entry -> entry.key + ":" + entry.value.strip() + " to " + entry.partition)
                        .toList()
                + (records.valueBytes() > 0 ? " of " + records.valueBytes() + " bytes each" : "")
                + delay.map(header -> " with " + header).orElse("")
                + (inTransaction ? " in an open transaction" : ""));
        return sent;
    }

    private static Producer<String, String> producer(Map<String, String> settings) {
        return new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    void endTransaction(boolean commits) {
        if (transaction == null) {
            return;
        }
        shell.note("the producer " + (commits ? "commits" : "aborts") + " its transaction");
        try {
            if (commits) {
                commit();
            } else {
                transaction.abortTransaction();
            }
        } catch (BrokerException e) { // it has timed out, or lost a topic
            shell.note("that fails: " + e.getMessage());
        }
        close();
    }

    private void commit() {
        transaction.commitTransaction();
        for (Entry entry : pending) {
            ledger.uncommitted.remove(entry.value);
            entry.partition.add(entry.offset, entry.key, entry.value);
        }
    }

    /** Ends a transaction whose producer has died. */
    void abortAbandoned() {
        if (site.admin().listTransactions().join().stream()
                .anyMatch(
                        listed -> listed.transactionalId().equals(ID) && listed.state() == TransactionState.ONGOING)) {
            shell.run("transactions abort " + ID + " --yes");
        }
    }

    /** Abandons the open transaction, as a killed application does. */
    @Override
    public void close() {
        if (transaction != null) {
            transaction.close(Duration.ZERO);
        }
        transaction = null;
        pending.clear();
    }
}
