package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A container that the {@link Engine} has started.
 *
 * @param entry the command that changes to its root, user and variables
 */
record Container(Process process, String address, List<String> entry, Path logFile) {
    static final Duration DEADLINE = Duration.ofMinutes(3);

    /** The command that runs this one inside, as {@code docker exec} does. */
    List<String> exec(List<String> command) {
        List<String> all = new ArrayList<>(Namespaces.enter(process, "-n", "-m", "-u"));
        all.addAll(entry);
        all.addAll(command);
        return all;
    }

    /** Repeats a command until it succeeds. The container has to go on running. */
    void awaitSuccess(List<String> probe) {
        await().atMost(DEADLINE).pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("the container has ended: " + log());
            }
            Engine.Ran ran = Engine.run(probe);
            assertThat(ran.status())
                    .as("%s: %s\n%s", probe, ran.output(), log())
                    .isZero();
        });
    }

    /** Repeats a health check inside, but not before the entry point runs: until then, its network and mounts are incomplete. */
    void awaitHealthy(List<String> check) {
        await().atMost(DEADLINE)
                .until(() -> !process.isAlive()
                        || Stream.concat(Stream.of(process.toHandle()), process.descendants())
                                .anyMatch(
                                        each -> each.info().command().orElse("").matches(".*/(java|lib/mini-kafka)")));
        awaitSuccess(exec(check));
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(logFile), UTF_8);
    }

    /** SIGTERM; returns the exit status. */
    int stop() throws InterruptedException {
        process.destroy();
        return process.waitFor();
    }

    /** Also ends what a command of the container has started, and waits for that. */
    void kill() {
        List<ProcessHandle> started = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        started.forEach(ProcessHandle::destroyForcibly);
        // An orphan that has ended counts as alive until init collects it, but it has no command.
        await().atMost(DEADLINE)
                .until(() ->
                        started.stream().noneMatch(each -> each.info().command().isPresent()));
    }
}
