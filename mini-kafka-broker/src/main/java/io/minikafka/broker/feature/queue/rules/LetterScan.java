package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.OffsetRanges;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.LetterRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads a bounded part of one partition, and chooses the dead letters that a step settles. It changes nothing. */
final class LetterScan {
    private static final long MAX_OFFSETS = 10_000;
    private static final long MAX_BYTES = 16 << 20;
    private static final long MAX_COPIED_BYTES = 4 << 20;
    private static final Duration MAX_TIME = Duration.ofSeconds(2);

    final OffsetRanges chosen = new OffsetRanges();
    /** The pending dead letters that were read, and stay pending. */
    final OffsetRanges kept = new OffsetRanges();
    /** The dead letters to copy, by the partition that gets the copies. */
    final Map<TopicPartition, List<Letter>> copies = new TreeMap<>();
    /** The topics that the dead letters name which cannot be copied. */
    final Set<String> skippedTopics = new TreeSet<>();

    long from;
    long reached;
    long selected;
    int skipped;

    private final LetterTopic topic;
    private final int partition;
    private final Optional<LetterFilter> filter;
    private final Optional<Map<String, Integer>> targets;
    private final long maxCopiedBytes;
    private long copiedBytes;

    /**
     * @param filter empty without a selection
     * @param targets for a retry, the number of partitions of each topic of the queue. Whoever may write a dead letter must not choose another topic with it
     * @param copyBytes at how many bytes of copies the step ends, if that is less than usual
     */
    LetterScan(
            LetterTopic topic,
            int partition,
            Optional<LetterFilter> filter,
            Optional<Map<String, Integer>> targets,
            long copyBytes) {
        this.topic = topic;
        this.partition = partition;
        this.filter = filter;
        this.targets = targets;
        this.maxCopiedBytes = Math.max(1, Math.min(copyBytes, MAX_COPIED_BYTES));
    }

    /**
     * Reads from {@code first} on until {@code end} or a limit.
     *
     * @param isWanted whether the dead letter at an offset may be selected
     * @param max how many may be selected
     */
    void read(RedrivePosition position, long first, long end, Predicate<Long> isWanted, long max) {
        long deadlineNanos = System.nanoTime() + MAX_TIME.toNanos();
        from = Math.max(first, position.offset());
        reached = from;
        long to = Math.min(end, from + MAX_OFFSETS);
        long bytes = 0;
        while (reached < to && bytes < MAX_BYTES && (reached == from || System.nanoTime() - deadlineNanos < 0)) {
            LetterTopic.Page page = topic.read(partition, reached, to);
            bytes += page.bytes;
            page.letters.removeIf(letter -> position.isSettled(letter.offset));
            List<Letter> candidates = page.letters.stream()
                    .filter(letter -> selected < max && isWanted.test(letter.offset))
                    .toList();
            Predicate<Letter> matches =
                    filter.map(some -> some.among(partition, candidates)).orElse(letter -> true);
            for (Letter letter : page.letters) {
                boolean isSelected = selected < max && isWanted.test(letter.offset) && matches.test(letter);
                (isSelected && choose(letter) ? chosen : kept).add(letter.offset);
                if (copiedBytes >= maxCopiedBytes) {
                    reached = letter.offset + 1;
                    return;
                }
            }
            reached = page.next;
        }
    }

    /** A dead letter that cannot be copied stays pending. */
    private boolean choose(Letter letter) {
        selected++;
        if (targets.isEmpty()) {
            return true;
        }
        Optional<TopicPartition> target = letter.target(targets.get());
        if (target.isEmpty()) {
            skipped++;
            String named = letter.header(QueueHeaders.DEAD_TOPIC);
            if (named.matches("(?!\\.\\.?$)[\\w.-]{1," + TopicName.MAX_LENGTH + "}")) {
                skippedTopics.add(named);
            }
            return false;
        }
        copies.computeIfAbsent(target.get(), first -> new ArrayList<>()).add(letter);
        copiedBytes += letter.heapBytes;
        return true;
    }

    boolean isPending(long offset) {
        return chosen.contains(offset) || kept.contains(offset);
    }

    /** The position after the step. Any offset before those that were read may be that of a pending dead letter. */
    RedrivePosition goal(RedrivePosition position, long logStartOffset) {
        OffsetRanges staying = kept.between(0, Long.MAX_VALUE);
        staying.add(Math.max(position.offset(), logStartOffset), from);
        return position.settle(chosen, staying, reached);
    }

    /**
     * The ranges between the kept dead letters that contain chosen ones. The first and the last range may continue those of other
     * steps, so they always count. A step that reads these ranges again can then store the position in its shortest form.
     */
    List<LetterRange> chosenRanges() {
        List<LetterRange> ranges = new ArrayList<>();
        long start = from;
        for (Map.Entry<Long, Long> run : kept.ranges().entrySet()) {
            if (start < run.getKey() && (start == from || chosen.first(start).orElse(reached) < run.getKey())) {
                ranges.add(new LetterRange(partition, start, run.getKey()));
            }
            start = run.getValue();
        }
        if (start < reached) {
            ranges.add(new LetterRange(partition, start, reached));
        }
        return ranges;
    }
}
