package io.minikafka.compatibility;

import static org.awaitility.Awaitility.await;

import io.minikafka.it.compatibility.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Transactions: what producers may do, what consumers see, and what tools are told. */
final class TransactionQuestions {
    private static final String GROUP = "paying";
    private static final Set<TransactionState> ENDED =
            Set.of(TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT);

    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;
    private final TopicPartition payments = new TopicPartition("payments", 0);

    TransactionQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() throws Exception {
        admin.createTopics(List.of(new NewTopic("payments", 1, (short) 1)))
                .all()
                .get();
        transactions();
        mistakes();
        replaced();
        tools();
    }

    private void transactions() {
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=payer");
                KafkaConsumer<String, String> consumer = clients.consumer("group.id=" + GROUP)) {
            ConsumerGroupMetadata group = consumer.groupMetadata(); // of no member
            producer.initTransactions();
            answers.see("commit nothing", () -> {
                producer.beginTransaction();
                producer.commitTransaction();
                return "done";
            });
            answers.see("commit a transaction", () -> {
                send(producer, "committed");
                producer.sendOffsetsToTransaction(offset(1), group);
                producer.commitTransaction();
                awaitEnd();
                return offsets(false);
            });
            seen("after a commit");
            answers.see("abort a transaction", () -> {
                send(producer, "aborted");
                producer.sendOffsetsToTransaction(offset(2), group);
                producer.abortTransaction();
                awaitEnd();
                return offsets(false);
            });
            seen("after an abort");

            answers.see("begin a transaction", () -> {
                send(producer, "open");
                producer.sendOffsetsToTransaction(offset(3), group);
                return offsets(false);
            });
            seen("in a transaction");
            answers.see("stable offsets in a transaction", () -> offsets(true));
            answers.see("begin a transaction in a transaction", () -> {
                producer.beginTransaction();
                return "done";
            });
            answers.see(
                    "delete a group in a transaction",
                    () -> admin.deleteConsumerGroups(List.of(GROUP)).all().get());
        }
        awaitEnd();
        seen("after a producer has closed in a transaction");
    }

    /** Apache Kafka answers before it has ended the transaction in all partitions. */
    private void awaitEnd() {
        await("the end of the transaction").atMost(Duration.ofSeconds(30)).until(() -> ENDED.contains(state().state()));
    }

    private TransactionDescription state() throws Exception {
        return admin.describeTransactions(List.of("payer")).description("payer").get();
    }

    private void send(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", 0, "key", value)).get();
    }

    private Map<TopicPartition, OffsetAndMetadata> offset(long offset) {
        return Map.of(payments, new OffsetAndMetadata(offset));
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(boolean stable) throws Exception {
        return admin.listConsumerGroupOffsets(
                        Map.of(GROUP, new ListConsumerGroupOffsetsSpec()),
                        new ListConsumerGroupOffsetsOptions()
                                .requireStable(stable)
                                .timeoutMs(3_000))
                .partitionsToOffsetAndMetadata()
                .get();
    }

    /** What consumers and tools find now. */
    private void seen(String when) {
        for (IsolationLevel isolation : IsolationLevel.values()) {
            String level = isolation.toString();
            answers.see("the end for " + level + " " + when, () -> end(isolation));
            answers.see("records for " + level + " " + when, () -> read(isolation));
        }
        answers.see("state of a transaction " + when, () -> {
            TransactionDescription state = state();
            return state.state() + ", epoch " + state.producerEpoch() + ", timeout " + state.transactionTimeoutMs()
                    + ", started " + state.transactionStartTimeMs().isPresent() + ", partitions "
                    + state.topicPartitions().contains(payments);
        });
        answers.see(
                "producers of a partition " + when,
                () -> producers().stream()
                        .map(producer -> "epoch " + producer.producerEpoch() + ", sequence " + producer.lastSequence()
                                + ", coordinator " + producer.coordinatorEpoch() + ", transaction from "
                                + producer.currentTransactionStartOffset())
                        .toList());
    }

    private long end(IsolationLevel isolation) throws Exception {
        return admin.listOffsets(Map.of(payments, OffsetSpec.latest()), new ListOffsetsOptions(isolation))
                .partitionResult(payments)
                .get()
                .offset();
    }

    private List<String> read(IsolationLevel isolation) throws Exception {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = clients.consumer("isolation.level=" + isolation)) {
            consumer.assign(List.of(payments));
            long end = end(isolation);
            while (consumer.position(payments) < end) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(10))) {
                    values.add(record.offset() + " " + record.value());
                }
            }
        }
        return values;
    }

    private List<ProducerState> producers() throws Exception {
        return admin.describeProducers(List.of(payments))
                .partitionResult(payments)
                .get()
                .activeProducers();
    }

    private void mistakes() {
        answers.see("a transaction's timeout that is too long", initialize("transaction.timeout.ms=900001"));
        answers.see(
                "begin to use transactions with two phases", initialize("transaction.two.phase.commit.enable=true"));
        for (String protocol : List.of("classic", "consumer")) {
            answers.see("commit for a member that has left (" + protocol + ")", commitAsGone(protocol));
        }
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=large")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("small", "x".repeat(1000)));
            answers.see("commit a record that is too large", () -> {
                producer.commitTransaction();
                return "done";
            });
            answers.see("abort a record that is too large", () -> {
                producer.abortTransaction();
                return "done";
            });
            answers.see("commit after an abort", commit(producer, "after the abort"));
        }
    }

    private Callable<?> initialize(String setting) {
        return () -> {
            try (KafkaProducer<String, String> producer = clients.producer("transactional.id=mistaken", setting)) {
                producer.initTransactions();
                return "done";
            }
        };
    }

    private Callable<?> commitAsGone(String protocol) {
        return () -> {
            ConsumerGroupMetadata member;
            try (KafkaConsumer<String, String> consumer =
                    clients.consumer("group.id=left-" + protocol, "group.protocol=" + protocol)) {
                GroupQuestions.join(consumer);
                member = consumer.groupMetadata();
            }
            try (KafkaProducer<String, String> producer = clients.producer("transactional.id=mistaken")) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.sendOffsetsToTransaction(offset(4), member);
                producer.commitTransaction();
                return "done";
            }
        };
    }

    private Callable<?> commit(KafkaProducer<String, String> producer, String value) {
        return () -> {
            send(producer, value);
            producer.commitTransaction();
            return "done";
        };
    }

    private void replaced() throws Exception {
        for (String late : List.of("write", "commit", "abort")) {
            try (KafkaProducer<String, String> old = clients.producer("transactional.id=replaced");
                    KafkaProducer<String, String> next = clients.producer("transactional.id=replaced")) {
                old.initTransactions();
                send(old, "of the replaced producer");
                next.initTransactions();
                answers.see(late + " as a replaced producer", () -> {
                    switch (late) {
                        case "write" ->
                            old.send(new ProducerRecord<>("payments", 0, "key", "late"))
                                    .get();
                        case "commit" -> old.commitTransaction();
                        default -> old.abortTransaction();
                    }
                    return "done";
                });
                answers.see("commit after a replaced producer's " + late, commit(next, "of the next producer"));
            }
        }
    }

    private void tools() throws Exception {
        answers.see(
                "state of an unknown transactional id",
                () -> admin.describeTransactions(List.of("none")).all().get());
        answers.see(
                "producers of an unknown partition",
                () -> admin.describeProducers(List.of(new TopicPartition("payments", 9)))
                        .all()
                        .get());
        answers.see(
                "fence the producers of an unknown transactional id",
                () -> admin.fenceProducers(List.of("new")).all().get());
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=tools")) {
            producer.initTransactions();
            send(producer, "before it is fenced");
            ListTransactionsOptions open =
                    new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING));
            answers.see(
                    "list open transactions",
                    () -> admin.listTransactions(open).all().get().stream()
                            .map(listed -> listed.transactionalId() + " " + listed.state())
                            .toList());
            answers.see(
                    "fence a producer",
                    () -> admin.fenceProducers(List.of("tools")).all().get());
            answers.see("commit as a fenced producer", () -> {
                producer.commitTransaction();
                return "done";
            });
        }
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=hanging")) {
            producer.initTransactions();
            send(producer, "before a tool aborts it");
            ProducerState open = producers().stream()
                    .filter(state -> state.currentTransactionStartOffset().isPresent())
                    .findFirst()
                    .orElseThrow();
            answers.see(
                    "abort a transaction with a tool",
                    () -> admin.abortTransaction(new AbortTransactionSpec(
                                    payments,
                                    open.producerId(),
                                    (short) open.producerEpoch(),
                                    open.coordinatorEpoch().orElse(0)))
                            .all()
                            .get());
            answers.see("commit what a tool has aborted", () -> {
                producer.commitTransaction();
                return "done";
            });
        }
        answers.see("all committed records", () -> read(IsolationLevel.READ_COMMITTED));
    }
}
