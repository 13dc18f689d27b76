package io.minikafka.cli.records;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.PartitionNumber;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.OptionValue;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Header;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code produce}. */
@Command(
        name = "produce",
        description = {
            "Writes each line of standard input or of a file to a topic, as a record.",
            "With --csv it writes each row of a table as a JSON object, and with --json-values each JSON value or element of an array.",
            "With --json it reads objects as consume --json or kcat -J prints them, or an array of them. A key or value may be an object itself.",
            "A file is checked before its first record is written; piped input is written as it arrives. The text of a record has at most 64 MiB."
        })
public final class Produce extends ClientCommand {
    @Mixin
    private ClientSettings settings;

    @Parameters(paramLabel = "TOPIC", description = "The topic to write to.")
    private String topic;

    @Option(
            names = {"-F", "--file"},
            paramLabel = "FILE",
            description = "Reads this file instead of standard input.")
    private Path file;

    @Mixin
    private InputFormat format;

    @Option(
            names = "--key",
            paramLabel = "TEXT",
            description = "The key of all records; with --json, of those that have none.")
    private String key;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "A header for all records. May be repeated. x-delay=1h delays a job of a queue.")
    private List<String> headers = List.of();

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description =
                    "Writes to this partition. Default: chosen by the hash of the key, as by Kafka's Java producer.")
    private Integer partition;

    @Option(
            names = "--skip",
            paramLabel = "N",
            description =
                    "Does not write the first N records of the input. It continues an import that was interrupted.")
    private long skip;

    @Option(names = "--create", description = "Creates the topic if it does not exist.")
    private boolean create;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Goes on although retention would delete the records at once, or a part of the input would be left out.")
    private boolean yes;

    private boolean isNewTopic;
    private TopicLimits limits; // null until they are needed

    @Override
    public Integer call() throws IOException {
        OptionValue.requireAtLeast("--skip", skip, 0);
        streams.interrupts().explain(ProduceLoop::stoppedBeforeWriting);
        RecordTemplate template = new RecordTemplate(
                topic, partition, key == null ? null : key.getBytes(StandardCharsets.UTF_8), parsedHeaders());
        if (file != null && format.needsNoInput(template)) {
            throw CliException.usage(
                    "--tombstone with --key reads no file", "without --key, each line of the file is a key");
        }
        InputWarnings warnings = new InputWarnings(streams.err(), "produce", consent());
        InputFormat.Reader plain = format.reader(template, common.json(), warnings);
        InputFormat.Reader reader = format.schemas().encoding(plain, common, topic, warnings);
        boolean readsTypedLines = file == null && !format.needsNoInput(template) && !format.readsAhead();
        Map<String, String> producerSettings = settings.over(common, common.producerTimeouts(), ProducerConfig.KEYS);
        try (ProduceInput input = file == null ? ProduceInput.standard(streams.in()) : ProduceInput.open(file);
                PlainJsonWarning plainJson = new PlainJsonWarning(common, streams.err(), topic)) {
            FileCheck check = new FileCheck(new Progress(streams), producerSettings);
            if (input.isRegularFile()) {
                check.run(input.records(reader));
                input.rewind();
            }
            int partitions = checkTopic(format.schemas().encodesValues() ? session -> {} : plainJson::prepare);
            JobTimes.requireReadable(common, topic, template.headers());
            int spread = partition == null ? partitions : 1;
            ImportWarnings losses = new ImportWarnings(
                    warnings, format.origin(), spread, () -> limitsIfKnown().retention(), this::lift);
            if (input.isRegularFile()) {
                check.requireAllowedBy(limits(), losses, System.currentTimeMillis());
            }
            ByteArraySerializer bytes = new ByteArraySerializer();
            try (MiniKafkaProducer<byte[], byte[]> producer = new MiniKafkaProducer<>(producerSettings, bytes, bytes);
                    KeyPartitions keys = new KeyPartitions(
                            streams,
                            common,
                            topic,
                            partitions,
                            producerSettings,
                            () -> format.isTombstone() || limitsIfKnown().isCompacted())) {
                boolean usesWindow = producerSettings
                        .entrySet()
                        .containsAll(common.producerTimeouts().entrySet());
                SentRecords records = new SentRecords(producer, Duration.ofMillis(common.timeoutMs()), usesWindow);
                return new ProduceLoop(
                                streams, keys, new Prompt(streams, readsTypedLines), records, warnings, losses, skip)
                        .run(plainJson.watching(input.records(reader)), input);
            }
        }
    }

    /** A person can be asked only about a file, because the answer comes from standard input. */
    private Optional<Runnable> consent() {
        if (yes) {
            return Optional.of(() -> {});
        }
        return file != null && streams.terminals().in() && streams.terminals().err()
                ? Optional.of(this::confirm)
                : Optional.empty();
    }

    private void confirm() {
        try {
            Confirmation.require(streams, "Write the records anyway?", "");
        } catch (CliException e) {
            throw e.reworded("not confirmed", "");
        }
    }

    /** A topic that was created for these records keeps them. */
    private boolean lift(String config) {
        if (!isNewTopic) {
            return false;
        }
        try (Session session = new Session(common)) {
            return session.getIfAllowed(session.admin()
                            .alterConfigs(topic, ConfigChanges.NONE.set(config, "-1"))
                            .thenApply(done -> true))
                    .orElse(false);
        }
    }

    /** A pipe may outlive its bootstrap broker. */
    private TopicLimits limitsIfKnown() {
        try {
            return limits();
        } catch (CliException e) {
            limits = new TopicLimits(topic, List.of());
            return limits;
        }
    }

    /**
     * A mistyped name must not become a topic. Returns the number of partitions.
     *
     * @param then may use the session when the topic exists, and so needs no connection of its own
     */
    private int checkTopic(Consumer<Session> then) {
        try (Session session = new Session(common, AclOperation.WRITE)) {
            List<TopicPartitionInfo> partitions = session.topic(topic).partitions();
            if (partition != null) {
                PartitionNumber.check(topic, partition, partitions.size());
            }
            StuckPartitions.requireWritable(
                    session, topic, partition == null ? partitions : List.of(partitions.get(partition)));
            then.accept(session);
            return partitions.size();
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            if (!create) {
                String next = (e.next().startsWith("did you") ? e.next() + " " : "") + "--create creates a new topic";
                throw e.withNext(next);
            }
            createTopic(then);
            return checkNewTopic();
        }
    }

    /** The producer would wait for a missing partition. Retries, because a broker may not have heard of the topic yet. */
    private int checkNewTopic() {
        try (Session session = new Session(common, AclOperation.WRITE)) {
            var created = session.retrying(() -> session.get(session.admin().describeTopic(topic)));
            if (partition != null) {
                PartitionNumber.check(topic, partition, created.partitions().size());
            }
            return created.partitions().size();
        } catch (CliException e) { // scripts know a missing partition of a new topic by this exit code
            throw e.exitCode() == ExitCode.USAGE
                    ? new CliException(ExitCode.NOT_FOUND, e.getMessage(), e.next(), e)
                    : e;
        }
    }

    /** Without the permission to read the configs, the broker's refusal of a record is the first sign of a limit. */
    private TopicLimits limits() {
        if (limits == null) {
            try (Session session = new Session(common)) {
                limits = new TopicLimits(
                        topic,
                        session.getIfAllowed(session.admin().describeConfigs(topic))
                                .orElse(List.of()));
            }
        }
        return limits;
    }

    private void createTopic(Consumer<Session> then) {
        try (Session session = new Session(common)) {
            session.admin().createTopic(new NewTopic(topic)).join();
            isNewTopic = true;
            then.accept(session);
        } catch (CompletionException e) {
            if (BrokerException.of(e).code() != ErrorCode.TOPIC_ALREADY_EXISTS) { // else another client was faster
                throw e;
            }
        }
    }

    private List<Header> parsedHeaders() {
        List<Header> parsed = new ArrayList<>();
        for (String header : headers) {
            int equals = header.indexOf('=');
            if (equals <= 0) {
                throw CliException.usage("--header: '" + header + "' is not NAME=VALUE", "");
            }
            parsed.add(JobTimes.header(header.substring(0, equals), header.substring(equals + 1)));
        }
        return parsed;
    }
}
