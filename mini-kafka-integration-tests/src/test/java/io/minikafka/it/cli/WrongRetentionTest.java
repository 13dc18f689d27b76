package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.ShiftedClockMain;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawHttp;
import io.minikafka.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three processes that keep records for ever. Broker 2 leads all topics, and returns without that setting and with a wrong clock. */
@Timeout(600)
@Tag("process")
final class WrongRetentionTest extends CliTestBase {
    private static final String FOR_A_DAY = "'retention.ms':'86400000'";

    private ProcessCluster cluster;

    @AfterEach
    void killBrokers() {
        cluster.close();
    }

    @Test
    void oneBrokerDeletesNothingThatTheOthersKeep() throws Exception {
        cluster = new ProcessCluster(folder, FreePorts.choose(3))
                .set("log.retention.check.interval.ms=100", "offsets.topic.num.partitions=1", "log.retention.ms=-1");
        cluster.start(1, 2, 3);
        writeOldRecord("old", "");
        write("new", FOR_A_DAY, "{value:'a'}");

        restartSecond(30);
        awaitRetention("ahead");

        assertKept("old", "new");
        assertNamed("log.retention.ms", "log.retention.ms is -1 on brokers 1, 3 and 604800000 on broker 2");
        assertNamed("clock", "the clock of broker 2 is 30 days ahead of the majority");

        restartSecond(-30);
        write("stamped", FOR_A_DAY + ",'message.timestamp.type':'LogAppendTime'", "{value:'a'}");
        awaitRetention("behind");

        assertKept("old", "new", "stamped");

        cluster.kill(3);
        insist("alterConfigs", "{brokers:[{set:{'log.retention.ms':'604800000'}}]}");

        eventually().until(() -> Files.notExists(firstSegment(1, "old")) && Files.notExists(firstSegment(2, "old")));
    }

    private void restartSecond(int daysAhead) throws Exception {
        cluster.stop(2);
        List<String> program = new ArrayList<>(BrokerProcess.classPathAndMain());
        URI testClasses = ShiftedClockMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI();
        int classPath = program.indexOf("-cp") + 1;
        program.set(classPath, program.get(classPath) + File.pathSeparator + Path.of(testClasses));
        program.set(program.size() - 1, ShiftedClockMain.class.getName());
        program.add("" + daysAhead);
        cluster.node(2).program(program).unset("log.retention.ms");
        cluster.launch(2);
        eventually()
                .until(
                        () -> insist("metadata", "{topics:['old','new']}").findValuesAsText("leader"),
                        List.of("2", "2")::equals);
    }

    /** Returns when retention has run on broker 2 from start to end, and the others have followed its deletions. */
    private void awaitRetention(String name) {
        for (String topic : List.of(name + "1", name + "2")) {
            writeOldRecord(topic, FOR_A_DAY);
            eventually()
                    .until(() -> cluster.started().stream().allMatch(id -> Files.notExists(firstSegment(id, topic))));
        }
    }

    private void assertKept(String... topics) {
        for (String topic : topics) {
            cluster.started().forEach(id -> assertThat(firstSegment(id, topic)).isNotEmptyFile());
        }
    }

    private void assertNamed(String name, String message) {
        eventually().untilAsserted(() -> {
            cluster.started().stream()
                    .map(cluster::process)
                    .forEach(broker -> assertThat(broker.out() + broker.err()).contains(message));
            assertThat(runAsIs(
                                    "",
                                    Terminals.NONE,
                                    new Interrupts(),
                                    "doctor",
                                    "--json",
                                    "--bootstrap-server",
                                    cluster.addresses())
                            .out())
                    .contains(message)
                    .doesNotContain("\"check\":\"clock\",\"level\":\"ok\"");
            try (RawHttp http = connect()) {
                assertThat(http.get("/metrics").body())
                        .contains("minikafka_cluster_retention_differences{name=\"" + name + "\"} 1");
            }
        });
    }

    private void writeOldRecord(String topic, String configs) {
        long timestampMs = System.currentTimeMillis() - Duration.ofDays(30).toMillis();
        write(topic, configs, "{value:'a',timestamp:" + timestampMs + "}");
    }

    private void write(String topic, String configs, String record) {
        insist(
                "createTopics",
                "{topics:[{name:'%s',replicas:[{brokers:[2,1,3]}],configs:{%s}}]}".formatted(topic, configs));
        insist("produce", "{acks:'all',partitions:[{topic:'%s',partition:0,records:[%s]}]}".formatted(topic, record));
    }

    /** Repeats a request to broker 2 until neither it nor any of its elements fails. */
    private JsonNode insist(String method, String params) {
        return eventually()
                .ignoreExceptions()
                .until(() -> call(method, params), result -> result.findValue("error") == null);
    }

    private JsonNode call(String method, String params) throws IOException {
        try (RawHttp http = connect()) {
            return http.rpc(method, params);
        }
    }

    private RawHttp connect() throws IOException {
        return new RawHttp(new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.port(2)));
    }

    private Path firstSegment(int id, String topic) {
        return cluster.data(id).resolve(topic + "-0").resolve("00000000000000000000.log");
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(300))
                .pollInSameThread();
    }
}
