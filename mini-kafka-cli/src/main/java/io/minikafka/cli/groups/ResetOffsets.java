package io.minikafka.cli.groups;

import io.minikafka.admin.AdminResults;
import io.minikafka.admin.Execution;
import io.minikafka.admin.GroupPartition;
import io.minikafka.admin.OffsetReset;
import io.minikafka.admin.OffsetSpec;
import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.rpc.Json;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and the work of the commands that change where a group reads. */
final class ResetOffsets {
    private Streams streams; // these four are set by run
    private CommonOptions common;
    private String groupId;
    private Optional<DescribeQueues.Group> queue;

    @Mixin
    private Confirmation consent;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC[:PARTITION]",
            description =
                    "Changes only this topic or partition. May be repeated. Default: all partitions that the group has"
                            + " committed or subscribes to.")
    private List<String> chosen = List.of();

    @ArgGroup(multiplicity = "1")
    private Target target;

    @Option(names = "--forward-only", description = "Changes nothing if an offset would move back.")
    private boolean isForwardOnly;

    /** The user has to set exactly one of these. */
    static final class Target {
        @Option(
                names = "--to",
                required = true,
                paramLabel = "POSITION",
                description = "New position: " + StartPlace.FORMS + ".")
        private String place;

        @Option(
                names = "--shift-by",
                required = true,
                paramLabel = "N",
                description = "Moves forward by N records, or back if N is negative.")
        private Long shift;
    }

    /** @param asQueue describes the group if it is a share group */
    int run(
            Streams streams,
            CommonOptions common,
            String groupId,
            Function<Session, Optional<DescribeQueues.Group>> asQueue) {
        this.streams = streams;
        this.common = common;
        this.groupId = groupId;
        OffsetSpec spec = spec();
        try (Session session = new Session(common, AclOperation.READ)) {
            queue = asQueue.apply(session);
            Set<TopicPartition> partitions = chosen.isEmpty() ? all(session) : chosen(session);
            Map<TopicPartition, OffsetReset> plan = plan(session, partitions, spec);
            plan.forEach(this::checkDirection);
            if (common.json() && consent.isDryRun()) {
                plan.forEach(this::printJson);
            } else if (!common.json()) {
                show(plan);
            }
            String loss = queue.isPresent() ? loss(session, plan) : "";
            if (consent.isDryRun()) {
                say(loss.isEmpty() ? "nothing was changed" : loss + "Nothing was changed.");
                return ExitCode.OK;
            }
            String offsets = Amount.count(plan.size(), "offset");
            consent.ask(streams, loss + "Change " + offsets + " of group " + GroupQuery.shown(groupId) + "?");
            apply(session, plan);
            if (common.json()) {
                plan.forEach(this::printJson);
            } else {
                say(offsets + " changed");
            }
        }
        return ExitCode.OK;
    }

    private void checkDirection(TopicPartition partition, OffsetReset reset) {
        long old = reset.oldOffset().orElse(-1);
        if (isForwardOnly && reset.newOffset() < old) {
            throw CliException.failed(
                    "the offset of " + partition + " would move back from " + old + " to " + reset.newOffset(),
                    "the group has already passed that position, so nothing was changed");
        }
    }

    /** A sentence for each topic that deletes what the queue skips. Not every user may see whether it does. */
    private String loss(Session session, Map<TopicPartition, OffsetReset> plan) {
        return plan.entrySet().stream()
                .filter(one ->
                        one.getValue().newOffset() > one.getValue().oldOffset().orElse(0))
                .map(one -> one.getKey().topic())
                .distinct()
                .map(topic -> session.getIfAllowed(session.admin().describeConfigs(topic))
                        .map(configs -> QueueQuery.consumedBy(configs).contains(groupId)
                                ? "Topic " + topic
                                        + " deletes finished records, so the skipped ones are lost for good. "
                                : "")
                        .orElse("If topic " + topic
                                + " deletes finished records, the skipped ones are lost for good. "))
                .collect(Collectors.joining());
    }

    private OffsetSpec spec() {
        if (target.place == null) {
            return OffsetSpec.shiftBy(target.shift);
        }
        StartPlace place = StartPlace.parse("--to", target.place);
        return switch (place.kind()) {
            case EARLIEST -> OffsetSpec.earliest();
            case LATEST -> OffsetSpec.latest();
            case OFFSET -> OffsetSpec.offset(place.number());
            case TIME -> OffsetSpec.forTimestamp(place.number());
        };
    }

    private Set<TopicPartition> all(Session session) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        if (queue.isPresent()) {
            queue.get().partitions.forEach(one -> partitions.add(one.partition));
        } else {
            session.getOfGroup(groupId, session.admin().describeGroup(groupId)).partitions().stream()
                    .map(GroupPartition::partition)
                    .forEach(partitions::add);
        }
        if (partitions.isEmpty()) {
            throw CliException.usage(
                    "group " + GroupQuery.shown(groupId)
                            + (queue.isPresent()
                                    ? " has begun in no topic that this user may describe"
                                    : " has no committed offsets"),
                    "--topic chooses partitions");
        }
        return partitions;
    }

    private Set<TopicPartition> chosen(Session session) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        for (String text : chosen) {
            int colon = text.indexOf(':');
            String name = colon < 0 ? text : text.substring(0, colon);
            TopicDescription topic = session.topic(name);
            if (colon < 0) {
                topic.partitions().forEach(p -> partitions.add(new TopicPartition(name, p.partition())));
            } else {
                partitions.add(new TopicPartition(name, partition(text.substring(colon + 1), topic)));
            }
        }
        return partitions;
    }

    private static int partition(String text, TopicDescription topic) {
        int count = topic.partitions().size();
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) >= count) {
            throw CliException.usage(
                    "topic " + topic.name() + " has no partition '" + text + "'", "it has 0 to " + (count - 1));
        }
        return Integer.parseInt(text);
    }

    private Map<TopicPartition, OffsetReset> plan(Session session, Set<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> specs = new LinkedHashMap<>();
        partitions.forEach(partition -> specs.put(partition, spec));
        AdminResults<TopicPartition, OffsetReset> results = queue.isPresent()
                ? session.admin().alterShareGroupOffsets(groupId, specs, Execution.DRY_RUN)
                : session.admin().resetOffsets(groupId, specs, Execution.DRY_RUN);
        return session.getOfGroup(groupId, results.all());
    }

    /** Sets the very offsets that were shown. The broker refuses if the group has moved since. */
    private void apply(Session session, Map<TopicPartition, OffsetReset> plan) {
        List<AlterOffsets.Partition> moves = plan.entrySet().stream()
                .map(one -> new AlterOffsets.Partition(
                        one.getKey(),
                        new OffsetTarget(
                                OffsetTarget.Kind.OFFSET, one.getValue().newOffset()),
                        Optional.empty(),
                        OptionalLong.of(one.getValue().oldOffset().orElse(-1)),
                        OptionalLong.empty()))
                .toList();
        session.change(
                new AlterOffsets.Request(groupId, false, moves, queue.isPresent()),
                result -> result.partitions.stream().map(one -> one.error));
    }

    private void show(Map<TopicPartition, OffsetReset> plan) {
        TextTable table = new TextTable("TOPIC", ">PARTITION", ">OFFSET", ">NEW OFFSET", ">CHANGE");
        plan.forEach((partition, reset) -> table.row(
                partition.topic(),
                partition.partition(),
                reset.oldOffset().isPresent() ? reset.oldOffset().getAsLong() : "-",
                reset.newOffset(),
                reset.oldOffset().isPresent()
                        ? String.format(
                                "%+d", reset.newOffset() - reset.oldOffset().getAsLong())
                        : "-"));
        table.printTo(streams.out());
    }

    private void say(String text) {
        if (!common.json()) {
            streams.out().line(text);
        }
    }

    private void printJson(TopicPartition partition, OffsetReset reset) {
        streams.out().jsonObject(out -> {
            out.writeStringField("groupId", groupId);
            out.writeStringField("topic", partition.topic());
            out.writeNumberField("partition", partition.partition());
            Json.writeOrNull(out, "oldOffset", reset.oldOffset());
            out.writeNumberField("offset", reset.newOffset());
            out.writeBooleanField("dryRun", consent.isDryRun());
        });
    }
}
