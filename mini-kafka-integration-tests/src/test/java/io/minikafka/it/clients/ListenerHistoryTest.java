package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.OffsetFetch;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.Seeds;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Listener processes join, are killed and are terminated while they work. The values count up for each key. */
@Tag("process")
@Timeout(300)
final class ListenerHistoryTest extends ListenerTestBase {
    private static final String RELEASE = "minikafka.lastRelease";
    private static final int KEYS = 40;
    private static final int BACKLOG = 200;

    private final Random random = new Random(Seeds.one());
    private final Map<String, Integer> sent = new HashMap<>();
    private final Map<String, JavaProcess> processes = new LinkedHashMap<>();
    private int total;
    private int joined;
    private boolean alternatesReleases;
    private boolean sawRanges;
    private boolean isQueue;

    @TempDir
    private Path folder;

    private record Event(boolean isEnd, String process, String key, int number) {}

    @AfterEach
    void endsTheProcesses() {
        processes.values().forEach(JavaProcess::close);
    }

    @Test
    void rebalancesAndKillsSkipNoRecordAndKeepTheOrderOfEachKey() throws IOException {
        run();

        eventually(() -> assertThat(sumOfCommits()).isEqualTo(total));
        checkHistory();
        assertThat(sawRanges).isTrue();
    }

    @Test
    @EnabledIfSystemProperty(named = RELEASE, matches = ".+")
    void listenersOfThisAndTheLastReleaseShareAGroup() throws IOException {
        alternatesReleases = true;

        run();

        eventually(() -> assertThat(sumOfCommits()).isEqualTo(total));
        checkHistory();
        assertThat(sawRanges).isTrue();
    }

    @Test
    void theWorkersOfAnOrderedQueueSkipNoJobAndKeepTheOrderOfEachKey() throws Exception {
        createQueue();
        configure("share.ordering", "key");
        configure("share.delivery.count.limit", "10");

        isQueue = true;
        run();

        eventually(() -> assertThat(finishedRecords()).isEqualTo(total));
        checkHistory();
        assertThat(deadLetters()).doesNotContain("key-");
    }

    private void run() throws IOException {
        Files.createFile(folder.resolve("history"));
        try (MiniKafkaProducer<String, String> producer = clients.producer()) {
            join();
            for (int round = 0; round < Seeds.rounds(3); round++) {
                awaitWork(join(), producer);
                String victim = List.copyOf(processes.keySet()).get(random.nextInt(2));
                awaitWork(victim, producer);
                if (round % 3 == 2) {
                    processes.get(victim).terminate();
                    assertThat(count(victim, true))
                            .as("handlers that ended before the exit")
                            .isEqualTo(count(victim, false));
                }
                processes.remove(victim).close();
            }
        }
    }

    private void checkHistory() throws IOException {
        Map<String, Integer> finished = new HashMap<>();
        Set<List<String>> running = new HashSet<>();
        for (Event event : history()) {
            List<String> keyInProcess = List.of(event.process, event.key);
            if (event.isEnd) {
                running.remove(keyInProcess);
                finished.merge(event.key, event.number, Math::max);
            } else {
                assertThat(running.add(keyInProcess))
                        .as("%s has its key alone", event)
                        .isTrue();
                assertThat(event.number)
                        .as("%s follows its predecessor", event)
                        .isLessThanOrEqualTo(finished.getOrDefault(event.key, 0) + 1);
            }
        }
        assertThat(finished).isEqualTo(sent);
    }

    private String join() {
        String id = Long.toString(random.nextLong());
        List<String> args =
                List.of(address, name, folder.resolve("history").toString(), id, isQueue ? "queue" : "group");
        Path errors = folder.resolve("errors");
        boolean isOld = alternatesReleases && joined++ % 2 == 1;
        processes.put(
                id,
                isOld
                        ? JavaProcess.start(
                                Stream.concat(
                                                Stream.of("-cp", lastRelease(), ListenerMain.class.getName()),
                                                args.stream())
                                        .toList(),
                                errors,
                                line -> {})
                        : JavaProcess.start(ListenerMain.class, args, errors, line -> {}));
        return id;
    }

    /** The old clients come first, and find their libraries on this class path. */
    private static String lastRelease() {
        return Path.of(System.getProperty(RELEASE), "contracts", "*")
                + File.pathSeparator
                + System.getProperty("java.class.path");
    }

    /** Keeps a backlog until the process has finished some more records. */
    private void awaitWork(String process, MiniKafkaProducer<String, String> producer) throws IOException {
        long wanted = count(process, true) + 30 + random.nextInt(50);
        eventually(() -> {
            sawRanges |= !isQueue && hasRanges();
            for (long end = finishedRecords() + BACKLOG; total < end; total++) {
                String key = "key-" + total % 2 + "-" + new SplittableRandom(total).nextInt(KEYS / 2);
                producer.send(new ProducerRecord<>(
                        name, total % 2, key, sent.merge(key, 1, Integer::sum).toString()));
            }
            assertThat(count(process, true)).isGreaterThanOrEqualTo(wanted);
        });
    }

    private boolean hasRanges() throws Exception {
        return admin.call(new OffsetFetch.Request(name, Optional.empty())).partitions.stream()
                .anyMatch(commit -> !commit.metadata.isEmpty());
    }

    private long finishedRecords() throws IOException {
        return history().stream()
                .filter(Event::isEnd)
                .map(event -> event.key + " " + event.number)
                .distinct()
                .count();
    }

    private long sumOfCommits() throws Exception {
        return admin.committed(name).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private long count(String process, boolean ends) throws IOException {
        return history().stream()
                .filter(event -> event.isEnd == ends && event.process.equals(process))
                .count();
    }

    private List<Event> history() throws IOException {
        String text = Files.readString(folder.resolve("history"));
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" "))
                .map(words -> new Event(words[0].equals("end"), words[1], words[2], Integer.parseInt(words[3])))
                .toList();
    }
}
