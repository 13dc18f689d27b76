package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batchOf;
import static io.minikafka.broker.log.Batches.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody damages the index of the active segment of a log in use. */
final class IndexRebuildTest {
    private static final LogConfig DENSE = new LogConfig(1 << 20, 60_000, 0, 1 << 20, TimestampType.CREATE_TIME);

    @TempDir
    private Path data;

    @Test
    void appendsDoNotWaitWhileAnIndexIsRebuilt() throws IOException {
        try (TestLog test = TestLog.opened(data, DENSE);
                CapturedLog said = new CapturedLog()) {
            for (int i = 0; i < 50; i++) {
                test.log.append(batchOf(200, i), 0);
            }
            test.log.flush();
            Path index = test.lastFile(".index");
            byte[] entries = Files.readAllBytes(index);
            byte[] damaged = new byte[entries.length];
            Arrays.fill(damaged, (byte) 1);
            Files.write(index, damaged);
            Queue<Runnable> storageTasks = new ArrayDeque<>();
            test.storage = storageTasks::add;
            List<Long> appended = new ArrayList<>();
            test.disk.onForce(path -> {
                if (path.equals(index)) {
                    appended.add(CompletableFuture.supplyAsync(() -> test.log.append(batchOf(200, 50), 0))
                            .orTimeout(10, TimeUnit.SECONDS)
                            .join()
                            .baseOffset());
                }
            });

            assertThat(read(test.log, 30, 1)).hasSize(1);
            storageTasks.remove().run();

            assertThat(appended).containsExactly(50L);
            assertThat(said.messages())
                    .last()
                    .asString()
                    .contains("the indexes of " + test.files(".log").get(0));
            assertThat(Files.readAllBytes(index)).isEqualTo(entries);
            assertThat(read(test.log, 50, 1)).hasSize(1);
        }
    }
}
