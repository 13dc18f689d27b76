package io.minikafka.it.copies;

import static io.minikafka.it.copies.MixedWork.AGAIN;
import static io.minikafka.it.copies.MixedWork.PLAIN;
import static io.minikafka.it.copies.MixedWork.TABLE;
import static io.minikafka.it.copies.MixedWork.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.copies.MixedWork.Entry;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Copies a broker at random moments of {@link MixedWork}, starts each copy, and compares it with what was acknowledged. */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class RandomCopiesTest {
    private enum Source {
        /** Clients write between any two files. */
        BUSY,
        /** Nothing changes during the copy, as after {@code kill -9}. */
        IDLE,
        STOPPED
    }

    private enum Target {
        EMPTY,
        AN_EARLIER_COPY,
        /** A broker has run on that copy, and so has a history of its own. */
        A_STARTED_COPY
    }

    @TempDir
    private Path folder;

    private Random random;
    private MixedWork work;
    private Optional<CopyTool> tool;
    private final Map<String, Long> starts = new HashMap<>(); // before the last copy

    @Test
    void eachCopyStartsWithATrueStateOrIsRefused() {
        Seeds.range(1).forEach(seed -> run(seed, Optional.empty(), List.of(Target.values())));
    }

    @Tag("process")
    @ParameterizedTest
    @EnumSource
    void soDoesACopyOfARealTool(CopyTool real) {
        Seeds.range(1).forEach(seed -> run(seed, Optional.of(real), List.of(Target.AN_EARLIER_COPY)));
    }

    private void run(long seed, Optional<CopyTool> real, List<Target> targets) throws Exception {
        random = new Random(seed);
        tool = real;
        Path root = folder.resolve("seed-" + seed);
        try (MixedWork started = new MixedWork(root.resolve("source"), random)) {
            work = started;
            work.steps(40);
            for (Target target : targets) {
                for (Source source : Source.values()) {
                    try {
                        copyAndCheck(source, target, root.resolve(source + "-onto-" + target));
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError(source + " onto " + target + ": " + e, e);
                    }
                }
            }
        }
    }

    private void copyAndCheck(Source source, Target target, Path copy) throws Exception {
        int generation = work.generation;
        if (target != Target.EMPTY) {
            copy(source == Source.STOPPED && random.nextInt(3) == 0 ? Source.STOPPED : Source.BUSY, copy, false);
        }
        if (target == Target.A_STARTED_COPY) {
            try (StartedCopy other = new StartedCopy(copy)) {
                other.call(
                        "produce",
                        "{partitions:[{topic:'plain',partition:0,records:[{value:'" + "x".repeat(2000) + "'}]}]}");
            }
        }
        work.steps(random.nextInt(40));
        if (random.nextInt(source == Source.STOPPED ? 2 : 5) == 0) {
            work.recreate();
        }
        work.steps(random.nextInt(40));
        boolean isMixed = target == Target.A_STARTED_COPY || (target != Target.EMPTY && work.generation != generation);

        copy(source, copy, target == Target.EMPTY);

        if (isMixed && source != Source.STOPPED) {
            assertThatThrownBy(() -> new StartedCopy(copy).close())
                    .hasMessageContainingAll("mixes two states", "into an empty directory");
            return;
        }
        try (StartedCopy started = new StartedCopy(copy)) {
            for (String topic : TOPICS) {
                assertPrefix(started, topic);
            }
            if (source == Source.BUSY) {
                assertThat(committedOffset(started)).isLessThanOrEqualTo(started.offset(PLAIN, "latest"));
            } else {
                assertEverything(started);
            }
            if (source == Source.STOPPED) {
                assertThat(started.losses()).isEmpty();
            }
        }
    }

    private void copy(Source source, Path copy, boolean mayRecreate) throws Exception {
        for (String topic : TOPICS) {
            starts.put(topic, work.startOffset(topic));
        }
        switch (source) {
            case BUSY -> copyFiles(copy, source, mayRecreate);
            case IDLE -> {
                List<String> before;
                do {
                    before = Directories.layout(work.data);
                    copyFiles(copy, source, false);
                } while (!before.equals(Directories.layout(work.data)));
            }
            case STOPPED -> {
                work.close();
                copyFiles(copy, source, false);
                work.start();
            }
        }
    }

    private void copyFiles(Path copy, Source source, boolean mayRecreate) throws Exception {
        if (tool.isPresent()) {
            tool.get().copy(work.data, copy, source != Source.STOPPED);
            return;
        }
        List<Path> paths = new ArrayList<>(Directories.list(work.data));
        Collections.shuffle(paths, random);
        boolean withEmptyDirectories = random.nextBoolean();
        List<Path> ofRecreated =
                paths.stream().filter(path -> path.startsWith(AGAIN + "-0")).toList();
        if (mayRecreate && random.nextBoolean()) { // no file of a segment names its topic, so not amid these files
            paths.removeAll(ofRecreated);
            paths.addAll(0, ofRecreated);
        }
        int recreateAt = mayRecreate && paths.subList(0, ofRecreated.size()).equals(ofRecreated)
                ? random.nextInt(ofRecreated.size(), paths.size())
                : -1;
        for (int i = 0; i < paths.size(); i++) {
            if (i == recreateAt) {
                work.recreate();
            }
            work.steps(source == Source.BUSY && random.nextInt(3) == 0 ? 1 : 0);
            Directories.copyOne(work.data.resolve(paths.get(i)), copy.resolve(paths.get(i)), withEmptyDirectories);
        }
    }

    /** Nothing is invented, and nothing is missing before the last record, except what compaction may remove. */
    private void assertPrefix(StartedCopy started, String topic) throws IOException {
        String topicId = started.topicId(topic);
        NavigableMap<Long, Entry> all = work.records.getOrDefault(topicId, Collections.emptyNavigableMap());
        if (topicId.isEmpty()) {
            assertThat(topic).isEqualTo(AGAIN);
            return;
        }
        NavigableMap<Long, Entry> read = started.read(topic);
        assertThat(all.entrySet()).as(topic).containsAll(read.entrySet());
        long start = started.offset(topic, "earliest");
        long end = read.isEmpty() ? start : read.lastKey() + 1;
        all.subMap(start, end).forEach((offset, entry) -> {
            boolean isObsolete = topic.equals(TABLE)
                    && (entry.value() == null
                            || all.tailMap(offset, false).values().stream()
                                    .anyMatch(later -> later.key().equals(entry.key())));
            assertThat(isObsolete || read.containsKey(offset))
                    .as("%s has offset %d", topic, offset)
                    .isTrue();
        });
    }

    private void assertEverything(StartedCopy started) throws IOException {
        for (String topic : TOPICS) {
            assertThat(started.topicId(topic)).isEqualTo(work.topicIds.get(topic));
            long start = started.offset(topic, "earliest");
            assertThat(start).as("start of %s", topic).isBetween(starts.get(topic), work.startOffset(topic));
            if (topic.equals(TABLE)) {
                assertThat(table(started.read(topic))).isEqualTo(table(work.records(topic)));
            } else {
                await().untilAsserted(
                                () -> // until the markers of the last transaction are written
                                assertThat(started.read(topic))
                                        .as(topic)
                                        .isEqualTo(work.records(topic).tailMap(start)));
            }
        }
        assertThat(committedOffset(started)).isEqualTo(work.committedOffset);
        if (work.finishedJobs > 0) {
            await().untilAsserted(() -> assertThat(started.call("describeQueues", "{groups:['workers']}")
                            .at("/groups/0/partitions/0/lag")
                            .asInt(-1))
                    .isZero());
        }
    }

    private static long committedOffset(StartedCopy started) throws IOException {
        return started.call("offsetFetch", "{groupId:'readers',partitions:[{topic:'plain',partition:0}]}")
                .at("/partitions/0/offset")
                .asLong(-1);
    }

    private static Map<String, String> table(NavigableMap<Long, Entry> records) {
        Map<String, String> table = new HashMap<>();
        records.values().forEach(entry -> table.compute(entry.key(), (key, old) -> entry.value()));
        return table;
    }
}
