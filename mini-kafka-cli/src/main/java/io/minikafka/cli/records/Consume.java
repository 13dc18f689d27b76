package io.minikafka.cli.records;

import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.ClientSettings;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.PartitionNumber;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.OptionValue;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.topics.TopicSelection;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code consume}. */
@Command(
        name = "consume",
        description = {
            "Prints the records of topics, one on each line. Exits at the end of the topics, unless "
                    + "--follow is given. It waits for the transactions that are open at its start, and fails if they outlast --timeout.",
            "A key or value that has a schema in the registry is printed as JSON.",
            "With --group it reads as a member of that group, and commits the offsets of the records that it has printed."
        })
public final class Consume extends ClientCommand {
    private static final String EARLIEST = "earliest";

    private OpenTransactions transactions;
    private final Map<TopicPartition, Long> starts = new HashMap<>(); // of the partitions that do not start at earliest

    @Mixin
    private ClientSettings settings;

    @Mixin
    private PrintOptions print;

    @Mixin
    private FilterOptions filter;

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "Topics to read. " + NameSelection.HELP)
    private List<String> topics;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "Where to start: " + StartPlace.FORMS
                    + ". A list such as orders-0:120,orders-1:77 gives partitions their own offsets; the others start at earliest, or at what follows an @."
                    + " A time selects records by their timestamps. With --group only earliest or latest, for partitions"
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
            description =
                    "Stops before this position in each partition; accepts the values of --from, except a list. With "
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
            description =
                    "read_uncommitted also prints the records of open and aborted transactions. Default: isolation.level"
                            + " of --command-config, else read_committed.")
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

    @Override
    public Integer call() {
        transactions = new OpenTransactions(streams);
        streams.interrupts().explain(Consume::stoppedBeforePrinting);
        String[] parts = (from == null ? EARLIEST : from).split("@", 2);
        Optional<PartitionOffsets> listed = PartitionOffsets.parse(parts[0], topics);
        String rest = listed.isEmpty() ? String.join("@", parts) : parts.length > 1 ? parts[1] : EARLIEST;
        StartPlace place = StartPlace.parse("--from", rest);
        StartPlace end = until == null ? StartPlace.LATEST : StartPlace.parse("--until", until);
        check(place, listed.isPresent(), end);
        Map<String, String> clientSettings = settings.over(common, ownSettings(place), ConsumerConfig.KEYS);
        clientSettings.putIfAbsent("isolation.level", "read_committed");
        RecordFilter selection = filter.inThisProcess(place.timeMs(), end.timeMs());
        InputWarnings warnings = new InputWarnings(streams.err(), "consume");
        Decoder decoder = new Decoder(common, warnings, streams.out().isTerminal());
        RecordPrinter printer = print.printer(streams.out(), common.json(), decoder, warnings);
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (decoder;
                MiniKafkaConsumer<byte[], byte[]> consumer = new MiniKafkaConsumer<>(clientSettings, bytes, bytes)) {
            boolean isCommitted = "read_committed".equals(clientSettings.get("isolation.level"));
            List<TopicPartition> chosen;
            Source all;
            try (Session session = new Session(common, AclOperation.READ)) {
                topics = List.copyOf(TopicSelection.names(session, topics));
                chosen = choosePartitions(session);
                if (isCommitted && !follow) {
                    transactions.in(session, chosen, end.offsetLimit());
                }
                if (max == null || last != null || place.timeMs().isPresent()) { // else it may not need the end
                    transactions.await(session);
                }
                all = group == null
                        ? assigned(consumer, chosen, place, listed, end, selection)
                        : asMember(consumer, clientSettings);
            }
            Source source = isCommitted ? watched(all, consumer) : all;
            var mode = new ConsumeLoop.Mode(
                    max == null ? Long.MAX_VALUE : max,
                    follow,
                    group != null,
                    filter.isGiven() || end.timeMs().isPresent());
            ConsumeLoop loop = new ConsumeLoop(streams, source, selection, printer, mode);
            streams.interrupts().explain("stopped while it waited, so the output may be incomplete", "");
            streams.interrupts().on(consumer::wakeup);
            if (loop.run() == ExitCode.INTERRUPTED) {
                throw stopped(loop, place);
            }
            printer.finish();
            streams.out().flush();
            String where = clientSettings.get("fetch.where");
            if (where != null) {
                tellOfIncomparable(consumer, warnings);
            }
            if (where != null && !follow && loop.printed() == 0) {
                new MissingFields(common, where).tell(warnings, clientSettings, chosen);
            }
            return ExitCode.OK;
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.INVALID_PARAMS && filter.isInBroker()
                    ? new CliException(ExitCode.USAGE, e.getMessage(), "", e)
                    : Failures.of(e, AclOperation.READ);
        }
    }

    /** If no record comes, the reason may be an open transaction. */
    private Source watched(Source source, MiniKafkaConsumer<?, ?> consumer) {
        Duration quiet = Duration.ofMillis(Math.min(OpenTransactions.QUIET.toMillis(), common.timeoutMs()));
        return new WatchedSource(source, quiet, () -> {
            try (Session session = new Session(common, AclOperation.READ)) {
                transactions.await(session);
                if (follow) {
                    transactions.sayOnce(session, consumer.assignment());
                }
            }
        });
    }

    private static CliException stoppedBeforePrinting() {
        return Interrupts.stopped("stopped before any record was printed", "");
    }

    private CliException stopped(ConsumeLoop loop, StartPlace place) {
        if (print.counts()) {
            return Interrupts.stopped(
                    "stopped before the end, so no count is printed", "the same command counts again");
        }
        if (loop.reached().isEmpty()) {
            return stoppedBeforePrinting();
        }
        Map<TopicPartition, Long> next = new HashMap<>(starts);
        next.putAll(loop.reached());
        String time = place.timeMs().isPresent() ? "@" + Instant.ofEpochMilli(place.number()) : "";
        List<String> options =
                new ArrayList<>(group == null ? List.of("--from " + new PartitionOffsets(next) + time) : List.of());
        if (max != null) {
            options.add("--max " + (max - loop.printed()));
        }
        return Interrupts.stopped(
                "stopped after " + Amount.count(loop.printed(), "record") + ", so the output is incomplete",
                "the same command " + (options.isEmpty() ? "" : "with " + String.join(" ", options) + " ")
                        + "prints the rest");
    }

    private static void tellOfIncomparable(MiniKafkaConsumer<?, ?> consumer, InputWarnings warnings) {
        long incomparable = consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("records-incomparable-total"))
                .mapToLong(metric -> ((Number) metric.getValue().metricValue()).longValue())
                .sum();
        if (incomparable > 0) {
            warnings.tellAlways("--where has left out " + Amount.count(incomparable, "record")
                    + " with a value that could not be compared, such as a text that is no time or no number");
        }
    }

    private Source asMember(MiniKafkaConsumer<byte[], byte[]> consumer, Map<String, String> clientSettings) {
        var key = ConsumerConfig.AUTO_COMMIT_INTERVAL_MS;
        Duration interval = Duration.ofMillis(Settings.parse(
                        List.of(key), Map.of(key.name(), clientSettings.getOrDefault(key.name(), "5000")))
                .get(key));
        return new GroupSource(
                consumer,
                topics,
                follow ? Optional.empty() : Optional.of(transactions),
                Duration.ofMillis(common.timeoutMs()),
                filter.isInBroker(),
                interval);
    }

    private Source assigned(
            MiniKafkaConsumer<byte[], byte[]> consumer,
            List<TopicPartition> chosen,
            StartPlace place,
            Optional<PartitionOffsets> listed,
            StartPlace end,
            RecordFilter selection) {
        consumer.assign(chosen);
        Map<TopicPartition, Long> latest = transactions.endOffsets(consumer, chosen);
        StartOffsets offsets = new StartOffsets(consumer, latest);
        offsets.seek(last == null ? place : StartPlace.LATEST);
        if (place.kind() != StartPlace.Kind.EARLIEST) {
            chosen.forEach(partition -> starts.put(partition, consumer.position(partition)));
        }
        if (listed.isPresent()) {
            listed.get().seek(consumer, latest);
            starts.putAll(listed.get().offsets());
        }
        Map<TopicPartition, Long> ends =
                end.timeMs().isPresent() ? latest : offsets.of(end); // even the last record may be older
        Map<TopicPartition, Long> awaited = new HashMap<>();
        if (follow && until != null) {
            chosen.forEach(partition -> awaited.put(partition, end.number()));
        }
        AssignedSource source = new AssignedSource(consumer, follow ? awaited : ends)
                .following(follow && until == null && partitions.isEmpty() ? topics : List.of());
        return last == null
                ? source
                : new LastSource(new LastRecords(consumer, last, selection, new Progress(streams)), ends, source);
    }

    private void check(StartPlace place, boolean isList, StartPlace end) {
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
        OptionValue.requireAtLeast("--max", max, 1);
        OptionValue.requireAtLeast("--last", last, 1);
        if (last != null && (from != null || group != null)) {
            throw CliException.usage(
                    "--last already says where to start", "use it without " + (from != null ? "--from" : "--group"));
        }
        boolean named = place.kind() == StartPlace.Kind.EARLIEST || place.kind() == StartPlace.Kind.LATEST;
        if (group != null && (isList || !named)) {
            throw CliException.usage(
                    "a group starts at its committed offsets, so --from can only be earliest or latest",
                    "mini-kafka groups reset-offsets " + group + (isList ? "" : " --to " + from) + " changes them");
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
        own.put("allow.auto.create.topics", "false");
        if (isolationLevel != null) {
            own.put("isolation.level", isolationLevel);
        }
        own.put("auto.offset.reset", group != null && place.kind() == StartPlace.Kind.LATEST ? "latest" : EARLIEST);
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
    private List<TopicPartition> choosePartitions(Session session) {
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : topics) {
            List<TopicPartitionInfo> known = session.topic(topic).partitions();
            partitions.forEach(partition -> PartitionNumber.check(topic, partition, known.size()));
            List<TopicPartitionInfo> chosen = known.stream()
                    .filter(partition -> partitions.isEmpty() || partitions.contains(partition.partition()))
                    .toList();
            StuckPartitions.requireReadable(session, topic, chosen);
            chosen.forEach(partition -> all.add(new TopicPartition(topic, partition.partition())));
        }
        return all;
    }
}
