package io.minikafka.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.common.DiskHeadroom;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When {@code topics restore} refuses, and that {@code topics delete} does not. */
@Timeout(120)
final class TopicRestoreGuardsTest {
    private static final String RESTORE = "topics restore orders --at latest --as ";

    @TempDir
    private Path folder;

    private String address;

    @Test
    void aNameThatMoreUsersMayReadNeedsConsent() throws IOException {
        try (BackedUpBroker broker =
                start("authorization=acl", "super.users=User:ANONYMOUS", "allow.everyone.if.no.acl.found=true")) {
            succeeds("acls add ann read ord*");
            succeeds("acls add eve read orders*");
            broker.call(
                    "createAcls",
                    "{acls:[{permission:'DENY',principal:'User:eve',operation:'READ',type:'TOPIC',name:'orders'}]}");
            broker.save();

            fails(RESTORE + "orders-old", ": User:eve may read topic orders-old");
            fails(RESTORE + "open --dry-run", "User:*");
            assertThat(succeeds("topics list")).doesNotContain("orders-old");

            succeeds(RESTORE + "ord2");
            succeeds(RESTORE + "orders-old --accept-new-readers");
            broker.save();
            fails(RESTORE + "ord2", "It was restored by");
        }
    }

    @Test
    void aRestoreLeavesRoomForProducers() throws IOException {
        BackedUpBroker first = start();
        first.stop();
        FaultyDisk disk = new FaultyDisk();
        try (Broker broker = TestBroker.start(
                disk, BrokerClock.system(), folder.resolve("data"), "bucket.url=" + first.bucket.toUri())) {
            address = TestBroker.addressOf(broker);
            String restore = "topics restore orders --as copy --at " + Instant.now();
            succeeds("bucket save");
            disk.resize(1L << 30);
            disk.leaveRoomFor(DiskHeadroom.of(1L << 30) + (1 << 20));

            fails(restore, "to spare beside the room for producers");

            disk.makeRoom();
            assertThat(succeeds(restore + " --accept-incomplete")).contains("an earlier run");
        }
    }

    @Test
    @Tag("slow")
    void aTopicIsDeletedWhileTheStoreIsAway() throws IOException {
        try (BackedUpBroker broker = start()) {
            broker.save();
            broker.produce("orders", "unsaved");
            Files.move(folder.resolve("mount"), folder.resolve("away"));

            assertThat(succeeds("topics delete orders --yes --json"))
                    .hasLineCount(1)
                    .contains("\"deleted\":true", "restoreCommand");

            Files.move(folder.resolve("away"), folder.resolve("mount"));
        }
    }

    private BackedUpBroker start(String... settings) throws IOException {
        BackedUpBroker broker = new BackedUpBroker(folder, settings).start("data");
        address = TestBroker.addressOf(broker.broker());
        broker.produce("orders", "a");
        return broker;
    }

    private Ran run(String command) {
        return CliTestBase.run((command + " --bootstrap-server " + address).split(" ", -1));
    }

    private String succeeds(String command) {
        Ran ran = run(command);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out();
    }

    private void fails(String command, String reason) {
        Ran ran = run(command);
        assertThat(ran.err()).contains(reason);
        assertThat(ran.status()).isEqualTo(1);
    }
}
