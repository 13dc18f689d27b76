package io.minikafka.cli.copy;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.OffsetAndMetadata;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@link Position} as the metadata of a commit in each target partition. docs/internals/file-formats.md describes it. */
record PositionFormat(CopyJob job) {
    private static final String SAME_PARTITION = "copy";
    private static final String BY_KEY = "copy-by-key";
    private static final Pattern METADATA =
            Pattern.compile("(?<kind>copy|copy-by-key):(?<topicId>\\S+) (?<selection>\\S+)"
                    + " (?<partitions>\\d{1,9}) (?<source>\\d{1,18}) (?<target>\\d{1,18})"
                    + "(?: (?<end>\\d{1,18}) (?<producer>\\d{1,19}) (?<sequence>\\d{1,10})(?: (?<from>\\d{1,9}))?)?"
                    + "(?: @(?<time>\\d{1,18}))?");

    /** Whether this is the position of a copy that selects other records. */
    boolean isOfOtherSelection(String metadata) {
        Matcher fields = METADATA.matcher(metadata);
        return fields.matches() && !fields.group("selection").equals(job.selection());
    }

    /** The metadata repeats the offset, because the broker lowers a commit whose log has lost records. */
    OffsetAndMetadata write(Position position, int partition) {
        boolean isByKey = position.placement() == Placement.BY_KEY;
        String pending = position.pendingIn(partition)
                .map(chunk -> " " + chunk.sourceEnd() + " " + chunk.producerId() + " "
                        + chunk.sequences().get(partition) + (isByKey ? " " + chunk.sourcePartition() : ""))
                .orElse("");
        return new OffsetAndMetadata(
                position.targetOffset(partition),
                (isByKey ? BY_KEY : SAME_PARTITION) + ":" + job.source().topicId() + " " + job.selection() + " "
                        + job.targetPartitions() + " " + position.sourceOffset(partition) + " "
                        + position.targetOffset(partition) + pending
                        + (position.fromMs().isPresent()
                                ? " @" + position.fromMs().getAsLong()
                                : ""));
    }

    /**
     * A partition that was added since the last run has the offsets 0.
     *
     * @param commits the metadata by target partition; not empty
     * @throws CliException if this copy cannot continue from them
     */
    Position read(Map<Integer, String> commits) {
        Map<Integer, Matcher> all = new TreeMap<>();
        commits.forEach((partition, metadata) -> all.put(partition, fieldsOf(partition, metadata)));
        Position position = new Position(placementOf(all.values()), job.targetPartitions());
        all.forEach((partition, fields) -> {
            position.setSourceOffset(partition, Long.parseLong(fields.group("source")));
            position.setTargetOffset(partition, Long.parseLong(fields.group("target")));
            if (fields.group("time") != null) {
                position.setFromMs(OptionalLong.of(Long.parseLong(fields.group("time"))));
            }
            if (fields.group("end") != null) {
                addPending(position, partition, fields);
            }
        });
        return position;
    }

    private Matcher fieldsOf(int partition, String metadata) {
        Matcher fields = METADATA.matcher(metadata);
        if (!fields.matches()) {
            throw changedByAnother(partition);
        }
        if (!fields.group("topicId").equals(job.source().topicId())) {
            throw job.cannotContinue("topic " + job.source().name() + " was deleted and created again");
        }
        if (!fields.group("selection").equals(job.selection())) {
            throw CliException.failed(
                    "a copy of other records to " + job.target() + " has started at the same time",
                    "run the command again");
        }
        return fields;
    }

    /** Fails if the keys of further records would go to other partitions than they have so far. */
    private Placement placementOf(Collection<Matcher> all) {
        int partitions = all.stream()
                .mapToInt(fields -> Integer.parseInt(fields.group("partitions")))
                .max()
                .orElseThrow();
        if (all.size() < partitions) {
            throw job.cannotContinue("group " + job.id() + " has the positions of only " + all.size() + " of "
                    + partitions + " partitions");
        }
        boolean isByKey = all.iterator().next().group("kind").equals(BY_KEY);
        int needed = isByKey ? partitions : job.sourcePartitions();
        if (job.targetPartitions() != needed) {
            throw job.cannotContinue("the topic now has " + job.targetPartitions() + " partitions; allowed: " + needed
                    + (isByKey
                            ? ", over which the copy has distributed the keys so far"
                            : ", as in " + job.source().name()
                                    + ", because records have kept their partitions so far"));
        }
        return isByKey ? Placement.BY_KEY : Placement.SAME_PARTITION;
    }

    /** One transaction stores all batches of a chunk and ends the previous one, so all pending batches belong to one chunk. */
    private void addPending(Position position, int partition, Matcher fields) {
        Map<Integer, Integer> sequences =
                position.pending().map(Position.Pending::sequences).orElseGet(TreeMap::new);
        sequences.put(partition, Integer.parseInt(fields.group("sequence")));
        Position.Pending chunk = new Position.Pending(
                fields.group("from") == null ? partition : Integer.parseInt(fields.group("from")),
                Long.parseLong(fields.group("end")),
                Long.parseLong(fields.group("producer")),
                sequences);
        if (!position.pending().orElse(chunk).equals(chunk)) {
            throw changedByAnother(partition);
        }
        position.setPending(chunk);
    }

    private CliException changedByAnother(int partition) {
        return job.cannotContinue(
                "another program has changed the offset of group " + job.id() + " in " + job.to(partition));
    }
}
