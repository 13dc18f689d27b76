package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.soak.JobClient.Kind;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A process of {@link JobWorker} for each kind of client. */
final class JobWorkers implements AutoCloseable {
    private final String addresses;
    private final Path folder;
    private final JobHistory history;
    private final Findings findings;
    private final Random random;
    private final Map<Kind, JavaProcess> processes = new EnumMap<>(Kind.class);
    private final Set<Kind> working = ConcurrentHashMap.newKeySet(); // the readers of the processes add to it

    JobWorkers(String addresses, Path folder, JobHistory history, Findings findings, Random random) {
        this.addresses = addresses;
        this.folder = folder;
        this.history = history;
        this.findings = findings;
        this.random = random;
    }

    void start() {
        List.of(Kind.values()).forEach(this::start);
    }

    private void start(Kind kind) {
        List<String> args = List.of(kind.name(), addresses, Long.toString(random.nextLong()));
        Path errors = folder.resolve("worker-" + kind.name().toLowerCase(Locale.ROOT) + ".log");
        processes.put(kind, JavaProcess.start(JobWorker.class, args, errors, line -> heard(kind, line)));
    }

    private void heard(Kind kind, String line) {
        try {
            JobEvent event = JobEvent.parse(line);
            history.saw(event);
            if (event.type() == JobEvent.Type.ACCEPTED) {
                working.add(kind);
            }
        } catch (RuntimeException e) {
            findings.wrong("the worker " + kind + " says \"" + line + "\": " + e);
        }
    }

    /** Returns when each kind has had a further job confirmed. */
    void awaitWork() {
        working.clear();
        await().atMost(Jobs.PATIENCE)
                .untilAsserted(() -> assertThat(working)
                        .as("the kinds of workers that get jobs")
                        .containsExactlyInAnyOrder(Kind.values()));
    }

    /** kill -9 of any process. Another takes its place. */
    void killOne() {
        Kind kind = List.of(Kind.values()).get(random.nextInt(processes.size()));
        processes.get(kind).kill();
        findings.count("kills of workers", 1);
        start(kind);
    }

    /** Returns when the history has all that they have printed. */
    void stop() {
        processes.values().forEach(JavaProcess::kill);
    }

    @Override
    public void close() {
        stop();
    }
}
