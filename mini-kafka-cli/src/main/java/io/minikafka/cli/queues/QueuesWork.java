package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.CorruptRecordException;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.consumer.ShareConsumerConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code queues work}. */
@Command(
        name = "work",
        customSynopsis = "mini-kafka queues work [OPTION]... GROUP TOPIC... --exec PROGRAM [ARG]...",
        description = {
            "Runs a program for each record of a queue, one at a time, and renews the lock while it runs. Start more"
                    + " workers to do more at once.",
            "Exit code 0 accepts the record. 65 rejects it, so that it is dead. Any other releases it for another delivery.",
            "The program gets the value on standard input, and the variables QUEUE_GROUP, QUEUE_TOPIC, QUEUE_PARTITION,"
                    + " QUEUE_OFFSET, QUEUE_TIMESTAMP, QUEUE_DELIVERY_COUNT, QUEUE_KEY, and for a header such as trace-id"
                    + " QUEUE_HEADER_TRACE_ID. A key or header that is not text comes in Base64, with _BASE64 after its"
                    + " name. They have at most 24 KiB together.",
            "After Ctrl-C or SIGTERM the worker takes no more records, and gives the program one minute to end. With --json,"
                    + " the program's output goes to standard error."
        },
        footer = {
            "Examples:",
            "  mini-kafka queues work mailers jobs --exec ./send.sh",
            "  mini-kafka queues work mailers jobs --exec sh -c 'mail -s Hi \"$QUEUE_KEY\"'"
        })
public final class QueuesWork implements Callable<Integer> {
    private static final int REJECT = 65; // EX_DATAERR of sysexits.h
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final Streams streams;
    private volatile boolean stopping; // written by the shutdown thread

    @Mixin
    private CommonOptions common;

    @Mixin
    private ClientSettings settings;

    @Option(
            names = "--exec",
            required = true,
            arity = "1..*",
            paramLabel = "WORD",
            parameterConsumer = AllWords.class,
            description =
                    "The program and its arguments: all further words, so this option comes last. No shell reads them.")
    private List<String> command;

    @Option(
            names = {"-n", "--max"},
            paramLabel = "N",
            description = "Ends after so many deliveries.")
    private long max = Long.MAX_VALUE;

    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TOPIC", description = "The topics to take records from.")
    private List<String> topics;

    /** Takes the rest of the command line, also words that look like options of this command. */
    static final class AllWords implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec spec) {
            if (words.isEmpty()) {
                throw new ParameterException(spec.commandLine(), "--exec needs a program");
            }
            List<String> all = new ArrayList<>();
            while (!words.isEmpty()) {
                all.add(words.pop());
            }
            option.setValue(all);
        }
    }

    public QueuesWork(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (max < 1) {
            throw CliException.usage("--max is " + max, "allowed: 1 or more");
        }
        JobProcess.requireProgram(command.get(0));
        Map<String, String> all = settings.over(common, ownSettings(), ShareConsumerConfig.KEYS);
        all.keySet().retainAll(ShareConsumerConfig.KEYS.stream().map(Key::name).toList());
        checkNames();
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (ShareConsumer<byte[], byte[]> worker = new MiniKafkaShareConsumer<>(all, bytes, bytes)) {
            streams.interrupts().on(() -> stopping = true);
            worker.subscribe(topics);
            for (long done = 0; done < max && !stopping; ) {
                for (ConsumerRecord<byte[], byte[]> record : poll(worker)) {
                    work(worker, record);
                    done++;
                }
            }
        }
        return ExitCode.OK;
    }

    private Map<String, String> ownSettings() {
        return Map.of(
                "group.id", groupId,
                "share.acknowledgement.mode", "explicit",
                "share.acquire.mode", "record_limit",
                "max.poll.records", "1",
                "max.poll.interval.ms", Integer.toString(Integer.MAX_VALUE),
                "allow.auto.create.topics", "false");
    }

    /** A mistyped name must not become a queue that waits for ever. */
    private void checkNames() {
        try (Session session = new Session(common, AclOperation.READ)) {
            topics.forEach(topic -> session.getOfTopic(topic, session.admin().describeTopic(topic)));
            if (QueueQuery.find(session, List.of(groupId)).isEmpty()) {
                QueueQuery.requireNoConsumerGroup(session, groupId);
                say("there is no queue " + groupId
                        + " yet, so this worker creates the group, which by default takes only"
                        + " new records and has no dead letters; "
                        + Nearest.of(groupId, QueueQuery.ids(session))
                                .map(meant ->
                                        "did you mean " + meant + "? mini-kafka queues delete removes the new group")
                                .orElse("mini-kafka queues create sets up more"));
            }
        }
    }

    private ConsumerRecords<byte[], byte[]> poll(ShareConsumer<byte[], byte[]> worker) {
        try {
            return worker.poll(POLL);
        } catch (CorruptRecordException e) {
            say(e.getMessage() + "; it is released");
            return ConsumerRecords.empty();
        }
    }

    private void work(ShareConsumer<byte[], byte[]> worker, ConsumerRecord<byte[], byte[]> record)
            throws InterruptedException {
        String name = record.topicPartition() + " at offset " + record.offset();
        JobVariables variables = new JobVariables(groupId, record);
        if (!variables.isComplete()) {
            say(name + ": key and headers do not all fit into the variables");
        }
        int exitCode;
        try (JobProcess job = JobProcess.start(command, variables, record.value(), common.json(), streams.err())) {
            exitCode = await(job, worker, record);
        }
        if (exitCode == REJECT) {
            worker.reject(record, "exit code " + REJECT + " of " + command.get(0));
        } else {
            worker.acknowledge(record, exitCode == 0 ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
        }
        Optional<BrokerException> failure = commit(worker, Duration.ofMillis(common.timeoutMs()));
        String outcome = exitCode == 0 ? "accepted" : exitCode == REJECT ? "rejected" : "released";
        if (common.json()) {
            printJson(record, exitCode, outcome, failure);
        } else if (failure.isPresent()) {
            say(name + ": exit code " + exitCode + ", but it may come again: "
                    + failure.get().getMessage());
        } else if (exitCode != 0) {
            say(name + ", delivery " + record.deliveryCount().orElseThrow() + ": exit code " + exitCode + ", "
                    + outcome);
        }
    }

    /** Renews after each third of the lock. If the lock is lost, the program still runs to its end. */
    private int await(JobProcess job, ShareConsumer<byte[], byte[]> worker, ConsumerRecord<byte[], byte[]> record)
            throws InterruptedException {
        long renewNanos =
                TimeUnit.MILLISECONDS.toNanos(worker.acquisitionLockTimeoutMs().orElseThrow()) / 3;
        long renewedNanos = System.nanoTime();
        long wantedNanos = renewedNanos; // the last time at which nobody had asked to stop
        while (!job.waitFor(Math.min(renewNanos, POLL.toNanos()))) {
            long now = System.nanoTime();
            wantedNanos = stopping ? wantedNanos : now;
            if (now - wantedNanos > GRACE.toNanos()) {
                job.close();
            } else if (now - renewedNanos >= renewNanos) {
                renewedNanos = now;
                worker.acknowledge(record, AcknowledgeType.RENEW);
                worker.commitAsync();
            }
        }
        return job.exitCode();
    }

    private static Optional<BrokerException> commit(ShareConsumer<byte[], byte[]> worker, Duration timeout) {
        return worker.commitSync(timeout).values().stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private void printJson(
            ConsumerRecord<byte[], byte[]> record, int exitCode, String outcome, Optional<BrokerException> failure) {
        streams.out().json(out -> {
            out.writeStartObject();
            out.writeStringField("topic", record.topic());
            out.writeNumberField("partition", record.partition());
            out.writeNumberField("offset", record.offset());
            out.writeNumberField("deliveryCount", record.deliveryCount().orElseThrow());
            out.writeNumberField("exitCode", exitCode);
            out.writeStringField("outcome", outcome);
            out.writeStringField(
                    "error", failure.map(BrokerException::getMessage).orElse(null));
            out.writeEndObject();
        });
        streams.out().flush();
    }

    private void say(String text) {
        streams.err().println(SafeText.of("mini-kafka queues work: " + text));
    }
}
