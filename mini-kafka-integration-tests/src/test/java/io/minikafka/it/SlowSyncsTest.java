package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.SlowSyncs;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent finds the syncs by the names of classes. After a renaming, it would delay nothing, and all tests would pass. */
final class SlowSyncsTest {
    @Test
    void theAgentSeesTheSyncsOfFilesAndFolders(@TempDir Path folder) throws Exception {
        Set<String> callers = ConcurrentHashMap.newKeySet();
        Runnable before = SlowSyncs.runBeforeEachSync(
                () -> StackWalker.getInstance().forEach(frame -> callers.add(frame.getMethodName())));

        try {
            TestBroker.start(folder).close();
        } finally {
            SlowSyncs.runBeforeEachSync(before);
        }

        assertThat(callers).contains("force", "syncFolder");
    }
}
