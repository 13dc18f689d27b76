package io.minikafka.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * A coordinator that reads a compacted log must have the same state as one that reads the whole log. This is not
 * obvious: the records of one event have several keys, and compaction may remove only some of them.
 */
final class GroupCompactionTest {
    private static final int WORLDS = 4;
    private static final int STEPS = 800;
    private static final int LOGS = 8;

    @Test
    void aCompactedLogGivesTheSameGroupsWhereverItWasCutAndWhateverHasComeSince() {
        AtomicLong compared = new AtomicLong();
        AtomicLong taken = new AtomicLong();

        Seeds.range(WORLDS).forEach(seed -> {
            GroupSimulation world = new GroupSimulation(seed);
            for (int step = 0; step < STEPS; step++) {
                world.step();
            }
            List<StateRecord> whole = world.records();
            Random random = new Random(seed);
            for (int i = 0; i < LOGS; i++) {
                CompactedLog log = new CompactedLog(whole);
                while (log.cleanTo < whole.size()) {
                    log.compact(random);
                    int end = log.cleanTo + random.nextInt(whole.size() - log.cleanTo + 1);

                    assertThat(groups(log.upTo(end), world.topics()))
                            .as("compacted to %s of %s", log.cleanTo, end)
                            .isEqualTo(groups(whole.subList(0, end), world.topics()));
                    compared.incrementAndGet();
                }
                taken.addAndGet(whole.size() - log.upTo(whole.size()).size());
            }
        });

        System.out.println("group compaction: compared " + compared + " logs, " + taken + " records taken away");
        if (Seeds.areDefault()) {
            assertThat(taken).as("compaction took records away").hasPositiveValue();
        }
    }

    /** All that is known of all groups, as text. */
    private static String groups(List<StateRecord> records, GroupTopics topics) {
        GroupLoader loader = new GroupLoader(topics, new GroupMemory(Long.MAX_VALUE), List.of(), 0);
        records.forEach(record -> loader.accept(record.key(), record.value().orElse(null)));
        StringBuilder text = new StringBuilder();
        loader.groups()
                .forEach((id, group) -> text.append(id)
                        .append(' ')
                        .append(group.metadata())
                        .append(" classic ")
                        .append(group.classic())
                        .append(" members ")
                        .append(group.members())
                        .append(" offsets ")
                        .append(new TreeMap<>(group.offsets())));
        return text.toString();
    }

    /** A log that is compacted in passes, each of which takes the log from where the last one ended a bit further. */
    private static final class CompactedLog {
        private final List<StateRecord> whole;
        private List<StateRecord> clean = new ArrayList<>();
        private int cleanTo;

        CompactedLog(List<StateRecord> whole) {
            this.whole = whole;
        }

        /** Of each key only the last record stays; of those without value that were there before, some go. */
        void compact(Random random) {
            int to = Math.min(whole.size(), cleanTo + 1 + random.nextInt(1 + whole.size() / 3));
            List<StateRecord> dirty = whole.subList(cleanTo, to);
            Map<String, StateRecord> last = new HashMap<>();
            dirty.forEach(record -> last.put(key(record), record));
            List<StateRecord> next = new ArrayList<>();
            for (StateRecord record : clean) {
                boolean oldTombstone = record.value().isEmpty() && random.nextBoolean();
                if (!last.containsKey(key(record)) && !oldTombstone) {
                    next.add(record);
                }
            }
            dirty.stream().filter(record -> last.get(key(record)) == record).forEach(next::add);
            clean = next;
            cleanTo = to;
        }

        private static String key(StateRecord record) {
            return new String(record.key(), StandardCharsets.UTF_8);
        }

        List<StateRecord> upTo(int end) {
            List<StateRecord> all = new ArrayList<>(clean);
            all.addAll(whole.subList(cleanTo, end));
            return all;
        }
    }
}
