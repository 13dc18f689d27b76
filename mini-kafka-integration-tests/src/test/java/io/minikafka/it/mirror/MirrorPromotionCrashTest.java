package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The destination stores that a mirror has ended, and then no further metadata until it restarts. */
final class MirrorPromotionCrashTest extends MirrorTestBase {
    private final FaultyDisk disk = new FaultyDisk();

    @Override
    Broker startBroker(String name, String... settings) throws IOException {
        return name.equals("target")
                ? TestBroker.start(disk, BrokerClock.system(), folder.resolve(name), settings)
                : super.startBroker(name, settings);
    }

    @Test
    void theReportOfRepeatedJobsSurvives() throws Throwable {
        String repeats = finishTheSecondOfTwoJobs();
        create();
        awaitMirror("/missing", repeats);
        disk.failRename(path -> path.getFileName().toString().startsWith("topics.json") && hasStoredTheEnd());

        alter("promote", ",force:true");
        awaitMirror("/state", "SEALING");
        restartTarget(() -> disk.failRename(false));

        awaitMirror("/state", "PROMOTED");
        assertThat(mirror().get("missing").toString()).contains(repeats);
    }

    private boolean hasStoredTheEnd() {
        Path metadata = folder.resolve("target").resolve("topics.json");
        try {
            return Files.readString(metadata).contains("\"sealing\"");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
