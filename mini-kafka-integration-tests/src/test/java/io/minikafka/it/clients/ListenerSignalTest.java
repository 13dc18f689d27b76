package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.producer.ProducerRecord;
import java.io.BufferedWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** At SIGTERM, the code after {@code await} runs to its end, and the process still ends. */
@Tag("process")
final class ListenerSignalTest extends RunningBroker {
    enum Ending {
        RETURN,
        EXIT,
        POOL,
        HANG
    }

    /** Writes each value to a buffered file. */
    public static final class Program {
        private Program() {}

        public static void main(String[] args) throws Exception {
            Ending ending = Ending.valueOf(args[2]);
            if (ending == Ending.POOL) {
                Executors.newSingleThreadExecutor().submit(() -> work(args, ending));
            } else {
                work(args, ending);
            }
        }

        private static Void work(String[] args, Ending ending) throws Exception {
            Thread own = Thread.currentThread();
            CountDownLatch never = new CountDownLatch(1);
            try (BufferedWriter file = Files.newBufferedWriter(Path.of(args[1]));
                    Listener listener = Listener.<String, String>forGroup(
                                    Map.of("bootstrap.servers", args[0], "group.id", "files"), "orders")
                            .deserializers(new StringDeserializer(), new StringDeserializer())
                            .closeTimeout(Duration.ofSeconds(ending == Ending.HANG ? 3 : 3600))
                            .start(record -> {
                                file.write(record.value());
                                await().forever().until(() -> own.getState() == Thread.State.WAITING);
                                System.out.println("handled");
                            })) {
                listener.await();
                assertThat(never.await(300, TimeUnit.MILLISECONDS))
                        .as("slow work")
                        .isFalse();
            }
            if (ending == Ending.EXIT) {
                System.exit(0);
            } else if (ending == Ending.HANG) {
                never.await();
            }
            return null;
        }
    }

    @ParameterizedTest
    @EnumSource
    void theFileHasAllThatIsCommitted(Ending ending) throws Exception {
        admin.createTopic("orders", 1);
        try (var producer = clients.producer()) {
            producer.send(new ProducerRecord<>("orders", "one coffee")).join();
        }
        Path file = folder.resolve("orders.txt");
        List<String> args = List.of("127.0.0.1:" + broker.address().getPort(), file.toString(), ending.name());
        List<String> printed = new CopyOnWriteArrayList<>();

        try (JavaProcess process = JavaProcess.start(Program.class, args, folder.resolve("errors"), printed::add)) {
            await().forever().until(() -> printed.contains("handled"));
            process.terminate();
        }

        assertThat(admin.committed("files").values()).containsExactly(1L);
        assertThat(file).hasContent("one coffee");
    }
}
