package io.minikafka.it.streams;

import static io.minikafka.it.streams.SummingApplication.sumUpTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.apache.kafka.streams.StreamsBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An instance with {@code exactly_once_v2} is killed inside a transaction, and another one takes its tasks. */
@Tag("process")
final class KilledInstanceTest extends StreamsTestBase {
    private static final String EXACTLY_ONCE = "processing.guarantee=exactly_once_v2";
    private static final String LAST_SUM = sumUpTo(15);

    /** An instance that hangs after it has written {@link #LAST_SUM}, before it can commit: ADDRESS FOLDER. */
    public static final class Victim {
        private Victim() {}

        public static void main(String... args) {
            new SummingApplication(args[0], Path.of(args[1]))
                    .instance(Victim::addTo, EXACTLY_ONCE)
                    .start();
        }

        private static void addTo(StreamsBuilder builder) {
            SummingApplication.addTo(builder)
                    .filter((key, sum) -> sum.equals(LAST_SUM))
                    .foreach((key, sum) -> new Semaphore(0).acquireUninterruptibly());
        }
    }

    @Test
    void eachRecordCountsOnce() throws Exception {
        application.configure("streams.session.timeout.ms", "6000");
        List<String> args = List.of(TestBroker.addressOf(broker), folder.toString());
        try (JavaProcess victim = JavaProcess.start(Victim.class, args, folder.resolve("errors.log"), line -> {})) {
            application.process(1, 10);
            application.send(11, 20);
            application.awaitOutput(
                    "read_uncommitted", output -> output.values().stream().anyMatch(sums -> sums.contains(LAST_SUM)));
            application.start(EXACTLY_ONCE);
            await().untilAsserted(
                            () -> assertThat(application.describe().members()).hasSize(2));

            victim.kill();
        }

        application.process(21, 30);
    }
}
