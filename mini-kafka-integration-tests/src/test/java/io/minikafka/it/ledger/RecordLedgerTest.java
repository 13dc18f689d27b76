package io.minikafka.it.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No record disappears without a reason that its owner chose. */
final class RecordLedgerTest {
    /** Between them, these reach every reason and every kind of step. */
    private static final long[] DEFAULT_SEEDS = {3, 4, 6, 17, 18, 21, 22};

    private static final int NEW_SEEDS = 25;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** If the machine is too slow for this, the report is less exact, but no run fails that would have passed. */
    private static final Duration PATIENCE_WHILE_SHRINKING = Duration.ofSeconds(3);

    @TempDir
    private Path folder;

    private final Set<Object> reached = new HashSet<>();

    /** Goes on after a failure, and shrinks the first sequence that breaks each rule. */
    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS) // for thousands of seeds; each wait has a limit of its own
    void everyRecordIsAccountedForAfterEveryStep() {
        Set<String> brokenRules = new HashSet<>();
        List<String> reports = new ArrayList<>();
        List<Violation> causes = new ArrayList<>();

        LongStream seeds = Seeds.areDefault() ? LongStream.of(DEFAULT_SEEDS) : Seeds.range(NEW_SEEDS).stream();
        seeds.forEach(seed -> {
            List<Step> steps = Sequences.of(seed);
            System.out.println("Seed " + seed);
            run(steps, PATIENCE).ifPresent(first -> {
                Run.Failure failure = brokenRules.add(first.violation().rule)
                        ? Shrinker.shrink(steps, first, fewer -> run(fewer, PATIENCE_WHILE_SHRINKING))
                        : first;
                causes.add(first.violation());
                reports.add(report(seed, failure));
                System.out.println(reports.getLast());
            });
        });

        if (!reports.isEmpty()) {
            throw new AssertionError(String.join("\n", reports), causes.getFirst());
        }
        if (Seeds.areDefault()) {
            assertThat(reached)
                    .contains((Object[]) Reason.values())
                    .contains(DeadLetters.ARRIVED)
                    .containsAll(commandsAndClients());
        }
    }

    @Test
    void theDefaultSeedsWriteAndRestartInEachWay() {
        List<Step> steps = LongStream.of(DEFAULT_SEEDS)
                .mapToObj(Sequences::of)
                .flatMap(List::stream)
                .toList();

        assertThat(steps)
                .contains(new SiteStep.Restart(true), new SiteStep.Restart(false))
                .contains(new WriteStep.EndTransaction(true), new WriteStep.EndTransaction(false))
                .<Class<?>>extracting(Step::getClass)
                .contains(WriteStep.class.getPermittedSubclasses())
                .contains(SiteStep.class.getPermittedSubclasses());
    }

    @Test
    void theReasonsOfTheModelAreThoseOfTheManual() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../docs/concepts.md")).stream()
                .dropWhile(line -> !line.equals("## What deletes a record"))
                .dropWhile(line -> !line.startsWith("|---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.substring(1, line.indexOf('|', 1))
                        .replaceAll("\\[(.*)]\\(.*\\)", "$1")
                        .strip())
                .toList();

        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Reason.values()).map(reason -> reason.title).toList());
    }

    /** The kinds of steps that could pass without any effect, for example because an option has another name. */
    private static List<Class<?>> commandsAndClients() {
        return Stream.of(
                        TopicStep.class,
                        ReadStep.class,
                        GroupStep.class,
                        QueueStep.class,
                        WorkerStep.class,
                        AccessStep.class)
                .flatMap(kind -> Stream.of(kind.getPermittedSubclasses()))
                .toList();
    }

    private static String report(long seed, Run.Failure failure) {
        return "With " + Seeds.replay(seed) + ", " + failure.violation().getMessage() + "\n    "
                + String.join("\n    ", failure.transcript());
    }

    private Optional<Run.Failure> run(List<Step> steps, Duration patience) {
        try {
            Path own = Files.createTempDirectory(folder, "run");
            Optional<Run.Failure> failure = Run.of(steps, own, patience, reached);
            try (Stream<Path> files = Files.walk(own)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            return failure;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
