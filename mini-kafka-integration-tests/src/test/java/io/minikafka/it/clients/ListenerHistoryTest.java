package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.JavaProcess;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Listener processes join, are killed and are terminated while they work. The values count up for each key. */
@Tag("process")
@Timeout(300)
final class ListenerHistoryTest extends ListenerTestBase {
    private static final int KEYS = 40;
    private static final int BACKLOG = 200;

    private final Random random = new Random(Seeds.one());
    private final Map<String, Integer> sent = new HashMap<>();
    private final Map<String, JavaProcess> processes = new LinkedHashMap<>();
    private int total;

    @TempDir
    private Path folder;

    private record Event(boolean isEnd, String process, String key, int number) {}

    @AfterEach
    void endsTheProcesses() {
        processes.values().forEach(JavaProcess::close);
    }

    @Test
    void rebalancesAndKillsSkipNoRecordAndKeepTheOrderOfEachKey() throws IOException {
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
        eventually(() -> assertThat(committed()).isEqualTo(total));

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
        List<String> args = List.of(address, name, folder.resolve("history").toString(), id);
        processes.put(id, JavaProcess.start(ListenerMain.class, args, folder.resolve("errors"), line -> {}));
        return id;
    }

    /** Keeps a backlog until the process has finished some more records. */
    private void awaitWork(String process, MiniKafkaProducer<String, String> producer) throws IOException {
        long wanted = count(process, true) + 30 + random.nextInt(50);
        eventually(() -> {
            for (long end = committed() + BACKLOG; total < end; total++) {
                String key = "key-" + total % 2 + "-" + new SplittableRandom(total).nextInt(KEYS / 2);
                producer.send(new ProducerRecord<>(
                        name, total % 2, key, sent.merge(key, 1, Integer::sum).toString()));
            }
            assertThat(count(process, true)).isGreaterThanOrEqualTo(wanted);
        });
    }

    private long committed() throws Exception {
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
