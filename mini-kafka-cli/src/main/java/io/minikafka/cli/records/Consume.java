package io.minikafka.cli.records;

import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.PartitionNumber;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code consume}. */
@Command(
        name = "consume",
        description = {
            "Prints the records of topics, one on each line. Exits at the end of the topics, unless "
                    + "--follow is given.",
            "A key or value that has a schema in the registry is printed as JSON.",
            "With --group it reads as a member of that group, and commits the offsets of the records that it has printed."
        })
public final class Consume implements Callable<Integer> {
    private static final String EARLIEST = "earliest";

    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private ClientSettings settings;

    @Mixin
    private PrintOptions print;

    @Mixin
    private FilterOptions filter;

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "Topics to read.")
    private List<String> topics;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description =
                    "Where to start: " + StartPlace.FORMS + ". With --group only earliest or latest, for partitions"
                            + " without a committed offset. Default: earliest.")
    private String from;

    @Option(
            names = {"-l", "--last"},
            paramLabel = "N",
            description = "Starts with the last N records of all partitions together.")
    private Integer last;

    @Option(
            names = "--until",
            paramLabel = "POSITION",
            description = "Stops before this position in each partition; accepts the same values as --from. With "
                    + "--last, prints the last records before the position. With --follow, the position must be an "
                    + "offset, and the command waits until it is reached.")
    private String until;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Reads only this partition. May be repeated.")
    private List<Integer> partitions = List.of();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Reads as a member of this group.")
    private String group;

    @Option(
            names = "--isolation-level",
            paramLabel = "LEVEL",
            description = "read_committed prints only committed and non-transactional records. Default: isolation.level"
                    + " of --command-config, else read_committed for --csv and counts, else read_uncommitted.")
    private String isolationLevel;

    @Option(
            names = {"-f", "--follow"},
            description = "Waits for new records, until Ctrl-C.")
    private boolean follow;

    @Option(
            names = {"-n", "--max"},
            paramLabel = "N",
            description = "Exits after N records.")
    private Long max;

    public Consume(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        StartPlace place = StartPlace.parse(
                "--from", from == null ? EARLIEST : from, InstantSource.system(), ZoneId.systemDefault());
        StartPlace end = until == null
                ? StartPlace.LATEST
                : StartPlace.parse("--until", until, InstantSource.system(), ZoneId.systemDefault());
        check(place, end);
        Map<String, String> clientSettings = settings.over(common, ownSettings(place), ConsumerConfig.KEYS);
        if (print.isAnalysis()) {
            clientSettings.putIfAbsent("isolation.level", "read_committed");
        }
        InputWarnings warnings = new InputWarnings(streams.err(), "consume");
        Decoder decoder = new Decoder(common, warnings, streams.out().isTerminal());
        RecordPrinter printer = print.printer(streams.out(), common.json(), decoder, warnings);
        List<TopicPartition> chosen = choosePartitions();
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (decoder;
                MiniKafkaConsumer<byte[], byte[]> consumer = new MiniKafkaConsumer<>(clientSettings, bytes, bytes)) {
            streams.interrupts().on(consumer::wakeup);
            Source all = group == null
                    ? assigned(consumer, chosen, place, end)
                    : new GroupSource(
                            consumer, topics, follow, Duration.ofMillis(common.timeoutMs()), filter.isInBroker());
            boolean isCommitted = "read_committed".equals(clientSettings.get("isolation.level"));
            Source source = isCommitted ? new CommittedSource(streams, common, consumer, all) : all;
            ConsumeLoop loop =
                    new ConsumeLoop(streams, source, filter, printer, max == null ? Long.MAX_VALUE : max, follow);
            int status = loop.run();
            if (status == ExitCode.OK) {
                printer.finish();
                streams.out().flush();
                tellOfCounters(consumer, clientSettings, warnings);
            }
            String where = clientSettings.get("fetch.where");
            if (where != null && status == ExitCode.OK && !follow && !loop.hasPrinted()) {
                new MissingFields(common, where).tell(warnings, clientSettings, chosen);
            }
            return status;
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.INVALID_PARAMS && filter.isInBroker()
                    ? new CliException(ExitCode.USAGE, e.getMessage(), "", e)
                    : Failures.of(e, AclOperation.READ);
        }
    }

    private void tellOfCounters(
            MiniKafkaConsumer<?, ?> consumer, Map<String, String> clientSettings, InputWarnings warnings) {
        long incomparable =
                clientSettings.containsKey("fetch.where") ? counter(consumer, "records-incomparable-total") : 0;
        if (incomparable > 0) {
            warnings.tellAlways("--where has left out " + Amount.count(incomparable, "record")
                    + " with a value that could not be compared, such as a text that is no time or no number");
        }
        if (common.json()
                && !clientSettings.containsKey("isolation.level")
                && counter(consumer, "aborted-transactions-total") > 0) {
            warnings.tellAlways("the output includes the records of aborted transactions, and does not mark them;"
                    + " --isolation-level read_committed and mini-kafka topics copy leave them out");
        }
    }

    private static long counter(MiniKafkaConsumer<?, ?> consumer, String name) {
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .mapToLong(metric -> ((Number) metric.getValue().metricValue()).longValue())
                .sum();
    }

    private Source assigned(
            MiniKafkaConsumer<byte[], byte[]> consumer, List<TopicPartition> chosen, StartPlace place, StartPlace end) {
        consumer.assign(chosen);
        StartOffsets offsets = new StartOffsets(consumer, consumer.endOffsets(chosen));
        offsets.seek(last == null ? place : StartPlace.LATEST);
        Map<TopicPartition, Long> ends = offsets.of(end);
        Map<TopicPartition, Long> awaited = new HashMap<>();
        if (follow && until != null) {
            chosen.forEach(partition -> awaited.put(partition, end.number()));
        }
        Source source = new AssignedSource(consumer, follow ? awaited : ends);
        return last == null
                ? source
                : new LastSource(
                        new LastRecords(consumer, last, filter.inThisProcess(), new Progress(streams)), ends, source);
    }

    private void check(StartPlace place, StartPlace end) {
        if (print.counts() && group != null) {
            throw CliException.usage(
                    "a count with --group would commit records that nobody has seen",
                    "mini-kafka groups describe " + group + " shows how many are unread");
        }
        if (until != null && group != null) {
            throw CliException.usage("--until cannot be combined with --group", "--max ends a member of a group early");
        }
        if (until != null && follow && end.kind() != StartPlace.Kind.OFFSET) {
            throw CliException.usage(
                    "--follow can wait only for an offset, but --until is " + until, "use only one of the two");
        }
        if (max != null && max < 1) {
            throw CliException.usage("--max is " + max, "allowed: 1 and above");
        }
        if (last != null && last < 1) {
            throw CliException.usage("--last is " + last, "allowed: 1 and above");
        }
        if (last != null && (from != null || group != null)) {
            throw CliException.usage(
                    "--last already says where to start", "use it without " + (from != null ? "--from" : "--group"));
        }
        boolean named = place.kind() == StartPlace.Kind.EARLIEST || place.kind() == StartPlace.Kind.LATEST;
        if (group != null && !named) {
            throw CliException.usage(
                    "a group starts at its committed offsets, so --from can only be earliest or latest",
                    "mini-kafka groups reset-offsets " + group + " --to " + from + " changes them");
        }
        if (group != null && !partitions.isEmpty()) {
            throw CliException.usage(
                    "the group assigns the partitions, so --partition cannot choose them", "use only one of the two");
        }
    }

    private Map<String, String> ownSettings(StartPlace place) {
        Map<String, String> own = new HashMap<>();
        filter.addTo(own);
        own.put("enable.auto.commit", "false");
        if (isolationLevel != null) {
            own.put("isolation.level", isolationLevel);
        }
        own.put("auto.offset.reset", place.kind() == StartPlace.Kind.LATEST ? "latest" : EARLIEST);
        own.put("default.api.timeout.ms", Long.toString(common.timeoutMs()));
        if (group != null) {
            own.put("group.id", group);
        }
        if (max != null) {
            own.put("max.poll.records", Long.toString(Math.min(max, 500)));
        }
        return own;
    }

    /** Fails for an unknown topic. A consumer would wait for it, even if its name is only mistyped. */
    private List<TopicPartition> choosePartitions() {
        List<TopicPartition> all = new ArrayList<>();
        try (Session session = new Session(common, AclOperation.READ)) {
            for (String topic : topics) {
                List<TopicPartitionInfo> known = session.getOfTopic(
                                topic, session.admin().describeTopic(topic))
                        .partitions();
                partitions.forEach(partition -> PartitionNumber.check(topic, partition, known.size()));
                List<TopicPartitionInfo> chosen = known.stream()
                        .filter(partition -> partitions.isEmpty() || partitions.contains(partition.partition()))
                        .toList();
                StuckPartitions.requireReadable(session, topic, chosen);
                chosen.forEach(partition -> all.add(new TopicPartition(topic, partition.partition())));
            }
        }
        return all;
    }
}
