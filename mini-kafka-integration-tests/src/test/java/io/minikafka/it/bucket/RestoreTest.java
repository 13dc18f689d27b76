package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import io.minikafka.it.bucket.BackedUpBroker.Ran;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single broker loses its data directory, and {@code restore} fills another one. */
@Timeout(120)
@Tag("quick")
final class RestoreTest {
    @TempDir
    private Path folder;

    @Test
    void aTakeOverBringsBackTopicsRecordsAndGroupsUpToTheStop() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.createTopic("orders", "'segment.bytes':'1024','retention.ms':'-1'");
            broker.produce(
                    "orders", IntStream.range(0, 40).mapToObj(i -> "v" + i).toArray(String[]::new));
            broker.save();
            broker.call("deleteRecords", "{partitions:[{topic:'orders',partition:0,offset:20}]}");
            broker.call("offsetCommit", "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:33}]}");
            broker.produce("orders", "last");
            List<JsonNode> before = broker.records("orders");
            broker.stop();

            assertThatThrownBy(() -> broker.start("new")).hasMessageContaining("restore --take-over");
            assertThat(folder.resolve("new")).doesNotExist();
            assertThat(broker.restored("new", "--take-over")).contains("Restored the state of 20", "1 topic");

            broker.start("new");
            assertThat(broker.records("orders")).hasSize(21).isEqualTo(before);
            assertThat(broker.call("offsetFetch", "{groupId:'billing'}")
                            .findValue("offset")
                            .asInt())
                    .isEqualTo(33);
            assertThat(broker.call("describeConfigs", "{topics:['orders']}").toString())
                    .contains("\"segment.bytes\",\"value\":\"1024\"");
            broker.produce("orders", "next");
            broker.save();
            broker.restored("again", "--copy");
            assertThat(broker.startWithoutBucket("again").read("orders"))
                    .hasSize(22)
                    .endsWith("41:next");
        }
    }

    @Test
    void aLogThatIsSyncedDuringTheRestoreIsComplete() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.produce("orders", "a".repeat(600_000), "b".repeat(600_000));
            broker.save();
            broker.produce("orders", "last");
            broker.stop();

            broker.restored("new", "--take-over");

            assertThat(broker.start("new").read("orders")).hasSize(3).endsWith("2:last");
        }
    }

    @Test
    @Tag("slow")
    void transactionsAreWholeAndOpenOnesAreAborted() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.createTopic("a", "'segment.bytes':'1024'");
            broker.createTopic("b", "");
            long highestId = 0;
            for (String outcome : List.of("aborted", "committed", "open")) {
                JsonNode producer = broker.call("initProducerId", "{transactionalId:'" + outcome + "'}");
                highestId = Math.max(highestId, producer.get("producerId").asLong());
                String sender = "transactionalId:'" + outcome + "',producerId:" + producer.get("producerId")
                        + ",producerEpoch:" + producer.get("producerEpoch");
                String records =
                        "partition:0,baseSequence:0,records:[{key:'" + "k".repeat(600) + "',value:'" + outcome + "'}]}";
                broker.call(
                        "produce",
                        "{" + sender + ",partitions:[{topic:'a'," + records + ",{topic:'b'," + records + "]}");
                if (!outcome.equals("open")) {
                    broker.call("endTxn", "{" + sender + ",committed:" + outcome.equals("committed") + "}");
                }
            }
            broker.produce("a", "plain");
            broker.save();

            broker.restored("new", "--copy");
            broker.startWithoutBucket("new");

            eventually(() -> assertThat(broker.read("a")).containsExactly("2:committed", "5:plain"));
            assertThat(broker.read("b")).containsExactly("2:committed");
            assertThat(broker.call("initProducerId", "{}").get("producerId").asLong())
                    .isGreaterThan(highestId + 900_000);
        }
    }

    @Test
    @Tag("slow")
    void queuesSchemasUsersAndAclsComeBack() throws IOException {
        String login = "{user:'ann',password:'correct-horse-battery'}";
        try (BackedUpBroker broker = new BackedUpBroker(
                        folder, "authentication=required", "authorization=acl", "admin.password=another-long-secret")
                .start("lost")) {
            broker.call("authenticate", "{user:'admin',password:'another-long-secret'}");
            broker.call("createUser", "{name:'ann',password:'correct-horse-battery'}");
            broker.call(
                    "createAcls",
                    "{acls:[{permission:'ALLOW',principal:'User:ann',host:'*',operation:'READ',type:'TOPIC',"
                            + "pattern:'LITERAL',name:'jobs'}]}");
            broker.createTopic("jobs", "");
            broker.createTopic("secret", "");
            broker.call("alterConfigs", "{groups:[{name:'mail',set:{'share.auto.offset.reset':'earliest'}}]}");
            broker.produce("jobs", "done", "open");
            String receipt = receive(broker).get("receipt").asText();
            broker.call("acknowledge", "{group:'mail',accept:['" + receipt + "']}");
            int id = register(broker, "string");
            broker.save();
            broker.restored("new", "--copy");
            int lostId = register(broker, "int");

            broker.startWithoutBucket("new");

            broker.call("authenticate", "{user:'admin',password:'another-long-secret'}");
            assertThat(receive(broker).get("value").asText()).isEqualTo("open");
            assertThat(register(broker, "string")).isEqualTo(id);
            assertThat(register(broker, "long")).isGreaterThan(lostId);
            broker.startWithoutBucket("new").call("authenticate", login);
            assertThat(broker.read("jobs")).hasSize(2);
            assertThat(broker.ask("fetch", "{format:'json',partitions:[{topic:'secret',partition:0,offset:0}]}")
                            .toString())
                    .contains("TOPIC_AUTHORIZATION_FAILED");
        }
    }

    private static JsonNode receive(BackedUpBroker broker) {
        List<JsonNode> jobs = new ArrayList<>();
        eventually(() -> {
            broker.ask("receive", "{group:'mail',topics:['jobs'],maxRecords:1,maxWaitMs:1000}")
                    .at("/result/records")
                    .forEach(jobs::add);
            assertThat(jobs).hasSize(1);
        });
        return jobs.get(0);
    }

    private static int register(BackedUpBroker broker, String type) {
        List<Integer> ids = new ArrayList<>();
        eventually(() -> ids.add(broker.call("registerSchema", "{subject:'" + type + "',schema:'\\\"" + type + "\\\"'}")
                .get("id")
                .asInt()));
        return ids.get(0);
    }

    @Test
    @Tag("slow")
    void aMirrorComesBackPausedAndItsLoginIsNotInTheBucket() throws IOException {
        String password = "correct-horse-battery";
        try (Broker source = TestBroker.start(
                        folder.resolve("source"), "authentication=required", "admin.password=" + password);
                BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.call(
                    "createMirror",
                    "{name:'standby',source:'" + TestBroker.addressOf(source)
                            + "',sourceConfig:{user:'admin',password:'" + password + "'}}");
            broker.stop();

            assertThat(broker.restored("new", "--take-over")).contains("Mirror standby is paused");

            assertThat(broker.start("new")
                            .call("describeMirrors", "{}")
                            .findValue("state")
                            .asText())
                    .isEqualTo("PAUSED");
            List<String> points = new ArrayList<>();
            for (Path point : broker.objects("restore-points")) {
                try (InputStream json = new GZIPInputStream(Files.newInputStream(point))) {
                    points.add(new String(json.readAllBytes(), ISO_8859_1));
                }
            }
            assertThat(String.join("", points)).contains("standby").doesNotContain(password);
        }
    }

    @Test
    @Tag("slow")
    void aCopyOfAnEarlierTimeBringsBackADeletedTopicAndOnlyReadsTheBucket() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("production")) {
            broker.produce("orders", "a");
            broker.produce("orders-eu", "b");
            broker.produce("payments", "c");
            String time = Instant.ofEpochMilli(broker.save()).toString();
            broker.call("deleteTopics", "{topics:['orders']}");
            broker.produce("orders", "of another topic");
            broker.stop();
            List<Path> objects = broker.objects("");

            assertThat(broker.restored("laptop", "--copy", "--at", time, "--topics", "orders*"))
                    .contains("2 topics", "without bucket.url");

            assertThat(broker.objects("")).isEqualTo(objects);
            broker.startWithoutBucket("laptop");
            assertThat(broker.read("orders")).containsExactly("0:a");
            assertThat(broker.call("metadata", "{}").findValuesAsText("name"))
                    .contains("orders-eu")
                    .doesNotContain("payments");
            assertThat(broker.restore("x", "--copy", "--topics", "ordres").err())
                    .contains("matches --topics ordres");
            assertThat(broker.restore("x", "--copy", "--at", "2020-01-01 12:00:00+0100")
                            .err())
                    .contains("no restore point up to 2020-01-01T11:00:00Z");
        }
    }

    @Test
    @Tag("slow")
    void aTakeOverOfAnEarlierTimeContinuesFromThere() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.produce("orders", "good");
            String time = Instant.ofEpochMilli(broker.save()).toString();
            broker.produce("orders", "bad", "bad");
            broker.stop();

            broker.restored("new", "--take-over", "--at", time);
            broker.start("new").produce("orders", "better");
            broker.stop();

            broker.restored("newer", "--take-over");
            assertThat(broker.start("newer").read("orders")).containsExactly("0:good", "1:better");
        }
    }

    @Test
    @Tag("slow")
    void ifEmptyAndADryRunChangeNothing() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder)) {
            assertThat(broker.restored("data", "--take-over", "--if-empty")).contains("has no restore point");
            assertThat(broker.restore("data", "--take-over").status()).isOne();
            broker.start("data").produce("orders", "a");
            broker.stop();
            List<Path> objects = broker.objects("");

            assertThat(broker.restored("data", "--take-over", "--if-empty")).contains("has data");
            assertThat(broker.restore("data", "--take-over").err()).contains("has data", "--data-dir");
            assertThat(broker.restored("new", "--take-over", "--dry-run")).startsWith("Would restore the state of");

            Ran inCluster = broker.restore("new", "--take-over", "--if-empty", "--cluster", "127.0.0.1:9092");
            assertThat(inCluster.err()).contains("only for a single broker");

            assertThat(broker.objects("")).isEqualTo(objects);
            assertThat(folder.resolve("new")).doesNotExist();
            assertThat(broker.restored("new", "--take-over", "--if-empty")).startsWith("Restored");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"segments", "tails", "restore-points"})
    @Tag("slow")
    void aDamagedOrMissingObjectEndsTheRestoreWhichCanBeRepeated(String kind) throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.createTopic("orders", "'segment.bytes':'1024'");
            broker.produce("orders", Collections.nCopies(30, "value").toArray(new String[0]));
            broker.createTopic("originals", "'segment.bytes':'1024'"); // named like a file of the data directory
            broker.produce("originals", Collections.nCopies(30, "value").toArray(new String[0]));
            broker.save();
            broker.produce("orders", "last");
            broker.stop();
            List<Path> objects = broker.objects(kind);
            Path object = objects.get(kind.equals("tails") ? objects.size() - 1 : 0);
            byte[] intact = Files.readAllBytes(object);
            byte[] damaged = intact.clone();
            damaged[damaged.length / 2] ^= 1;

            Files.write(object, damaged);
            Ran ofDamaged = broker.restore("new", "--copy");
            Files.delete(object);
            Ran ofMissing = broker.restore("new", "--copy");

            assertThat(ofDamaged.err()).contains(object.getFileName() + " is damaged");
            assertThat(ofMissing.err()).contains(object.getFileName() + " is missing");
            assertThat(List.of(ofDamaged.status(), ofMissing.status())).containsOnly(1);
            if (!kind.equals("restore-points")) {
                assertThatThrownBy(() -> broker.startWithoutBucket("new")).hasMessageContaining("is not finished");
            }
            Files.write(object, intact);
            broker.restored("new", "--copy", "--if-empty", "--topics", "orders");
            assertThat(folder.resolve("new/originals-0")).doesNotExist();
            assertThat(broker.startWithoutBucket("new").read("orders")).hasSize(31);
        }
    }
}
