package io.minikafka.it.storage;

import static io.minikafka.it.QueueCalls.accept;
import static io.minikafka.it.QueueCalls.receive;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code retention.consumed.by} on a single broker. */
final class ConsumedRecordsTest extends BrokerTestBase {
    private RawClient client;

    @BeforeEach
    void writeThreeJobs() throws IOException {
        start();
        client = connect();
        createTopic(client, "jobs", 1, "{'retention.consumed.by':'mailers, billers'}");
        for (String job : List.of("a", "b", "c")) {
            produceJson(client, "jobs", 0, job);
        }
    }

    @Test
    void recordsStayUntilEachGroupHasFinishedThemAndAllBefore() throws IOException {
        accept(client, "mailers", receive(client, "mailers", 3).values().toArray(String[]::new));
        assertThat(startAfterDeletion()).as("a group has not begun").isZero();

        Map<String, String> held = receive(client, "billers", 3);
        accept(client, "billers", held.get("a"), held.get("c"));
        assertThat(startAfterDeletion()).isEqualTo(1);

        accept(client, "billers", held.get("b"));
        stop();
        start();
        client = connect();
        assertThat(startAfterDeletion())
                .as("no worker has asked since the start")
                .isEqualTo(3);
    }

    @Test
    void nothingIsDeletedWhenTheConfigNamesNoGroup() throws IOException {
        assertThat(alter("")).doesNotContain("error");
        client.call("alterConfigs", "{groups:[{name:'mailers',set:{'share.auto.offset.reset':'earliest'}}]}");
        accept(client, "mailers", receive(client, "mailers", 3).values().toArray(String[]::new));
        assertThat(startAfterDeletion()).isZero();

        assertThat(alter("mailers")).doesNotContain("error");
        assertThat(startAfterDeletion()).isEqualTo(3);
    }

    @Test
    void finishedRecordsStayWhileDeletionIsPaused() throws IOException {
        client.call("alterConfigs", "{brokers:[{set:{'deletion.paused':'true'}}]}")
                .result();
        for (String group : List.of("mailers", "billers")) {
            accept(client, group, receive(client, group, 3).values().toArray(String[]::new));
        }
        assertThat(startAfterDeletion()).isZero();

        client.call("alterConfigs", "{brokers:[{unset:['deletion.paused']}]}").result();
        assertThat(startAfterDeletion()).isEqualTo(3);
    }

    @Test
    void theListHasALimit() throws IOException {
        assertThat(alter("g" + ",g".repeat(100))).contains("has 101 groups; allowed: 100");
    }

    private String alter(String groups) throws IOException {
        return client.call("alterConfigs", "{topics:[{name:'jobs',set:{'retention.consumed.by':'" + groups + "'}}]}")
                .result()
                .toString();
    }

    private long startAfterDeletion() throws IOException {
        broker().state().retention().deleteFinishedJobsNow().join();
        return QueueCalls.startOffset(client);
    }
}
