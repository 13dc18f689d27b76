package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each side of a mirror decides for itself whether a topic is tiered. */
final class MirroredTieringConfigsTest extends MirrorTestBase {
    private boolean targetHasBucket;

    @Override
    Broker startBroker(String name, String... settings) throws IOException {
        List<String> all = new ArrayList<>(List.of(settings));
        if (name.equals("source") || targetHasBucket) {
            all.add("bucket.url=" + folder.resolve(name + "-bucket").toUri());
            all.addAll(List.of("bucket.interval.ms=100", "log.retention.check.interval.ms=50"));
        }
        return super.startBroker(name, all.toArray(new String[0]));
    }

    private static void set(RawClient client, String configs) throws IOException {
        assertThat(client.call("alterConfigs", "{topics:[{name:'orders',set:{" + configs + "}}]}")
                        .result()
                        .findValues("error"))
                .isEmpty();
    }

    @Test
    void theSourceTurnsTieringNeitherOnNorOff() throws Throwable {
        set(there, "'remote.storage.enable':'true'");
        create();
        awaitOrders();
        awaitMirror("/warnings", "config remote.storage.enable is not copied");
        assertThat(config("remote.storage.enable")).isEqualTo("false");

        restartTarget(() -> targetHasBucket = true);
        set(here, "'remote.storage.enable':'true','local.retention.ms':'7200000'");
        set(there, "'remote.storage.enable':'false','remote.log.delete.on.disable':'true','retention.ms':'3600000'");
        nudge();
        eventually(() -> assertThat(config("retention.ms")).isEqualTo("3600000"));
        set(here, "'flush.ms':'10'"); // although the local retention is now too long

        set(there, "'cleanup.policy':'compact'");
        assertHoldsUpAPromotion("compacted at the source, but tiered here");
        assertThat(config("remote.storage.enable")).isEqualTo("true");

        here.call("deleteTopics", "{topics:['orders']}").result();
        nudge();
        eventually(() -> assertThat(config("remote.storage.enable")).isEqualTo("false"));
    }

    @Test
    void oldRecordsAreCopiedAndATieredCopyKeepsItsLastBatchOnDisk() throws Throwable {
        String tiered = "'remote.storage.enable':'true','local.retention.ms':'1'";
        set(there, tiered);
        eventually(() -> assertThat(segment("source", 0)).doesNotExist());
        restartTarget(() -> targetHasBucket = true);
        create();
        awaitOrders();

        set(here, tiered);
        eventually(() -> assertThat(segment("target", 3)).exists());
        BrokerTestBase.produceJson(there, "orders", 0, "d");
        eventually(() -> assertThat(segment("target", 0)).doesNotExist());
        restartTarget(() -> assertThat(segment("target", 3)).isNotEmptyFile());
        awaitRound();
        assertThat(mirror().get("warnings").toString()).doesNotContain("remote.storage.enable");
        promote("");

        assertThat(BrokerTestBase.values(BrokerTestBase.fetchJson(here, "orders", 0, 0)))
                .containsExactly("a", "b", "c");
        eventually(() -> assertThat(segment("target", 3)).doesNotExist());
    }

    private Path segment(String broker, long offset) {
        return folder.resolve("%s/orders-0/%020d.log".formatted(broker, offset));
    }
}
