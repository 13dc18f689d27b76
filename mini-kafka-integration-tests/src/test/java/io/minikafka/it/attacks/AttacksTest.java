package io.minikafka.it.attacks;

import static io.minikafka.it.attacks.AttackedBroker.fetch;
import static io.minikafka.it.attacks.AttackedBroker.repeated;
import static io.minikafka.it.attacks.AttackedBroker.rpc;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.attacks.Attackers.Answers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * No client can stop the others: some attack a broker with a heap of 256 MB for a while, and those who behave still get
 * their answers. All attacks hit the same broker, which has to be as before when an attacker leaves.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("overload")
final class AttacksTest {
    private static final int MB = 1 << 20;

    /** Hosts share the time of the broker. Of one host, thousands of busy connections do hold up others for a second or two. */
    private static final String OTHER_HOST = "127.0.0.3";

    private AttackedBroker broker;

    @BeforeAll
    void startBroker(@TempDir Path folder) throws IOException {
        broker = AttackedBroker.start(folder, "--set", "tls=auto", "--set", "tls.required=false");
        broker.create("long", "inflating", "headers");
    }

    @AfterAll
    void stopBroker() {
        broker.close();
    }

    @Test
    void framesThatAreBegunAndNotFinished() throws Exception {
        broker.assertOthersGoOn(100, begun(100_000_000, 100, 2 * MB), Answers.READ);
    }

    @Test
    void smallPartsOfFramesOnThousandsOfConnections() throws Exception {
        broker.assertOthersGoOn(OTHER_HOST, 4500, begun(4 * MB, 100, 60_000), Answers.READ);
    }

    @Test
    void requestsInKafkasProtocolThatAreBegunAndNotFinished() throws Exception {
        int metadata = 3 << 16;
        broker.assertOthersGoOn(100, begun(50_000_000, metadata, 2 * MB), Answers.READ);
    }

    /** Each is less than any client sends, but the broker has to keep all of it. */
    @Test
    void handshakesOfTlsThatAreBegunAndNotFinished() throws Exception {
        byte[] hello = ByteBuffer.allocate(70_000)
                .put(new byte[] {0x16, 3, 1, 0x40, 0, 1, 0, 0x7f, 0, 3, 3
                }) // a record of 16 KiB with half of the message
                .put(5 + 0x4000, new byte[] {0x16, 3, 1, (byte) 0xff, (byte) 0xff})
                .array();
        broker.assertOthersGoOn(OTHER_HOST, 4500, hello, Answers.READ);
    }

    /** A frame of which only so many bytes come. */
    private static byte[] begun(int length, int secondField, int bytes) {
        return ByteBuffer.allocate(bytes).putInt(length).putInt(secondField).array();
    }

    @Test
    void bodiesOfHttpRequestsThatAreBegunAndNotFinished() throws Exception {
        String head;
        try (RawHttp http = new RawHttp(broker.address())) {
            head = http.head("POST", "/rpc", "Content-Type: application/json", "Content-Length: " + 4 * MB) + "\r\n";
        }
        byte[] begun = ByteBuffer.allocate(head.length() + 3 * MB)
                .put(head.getBytes(StandardCharsets.US_ASCII))
                .array();
        broker.assertOthersGoOn(120, begun, Answers.READ);
    }

    @Test
    void answersInJsonThatAreNotRead() throws Exception {
        for (int i = 0; i < 10; i++) {
            broker.produce("long", Compression.NONE, new byte[500_000], List.of()); // each byte becomes six in JSON
        }
        broker.assertOthersGoOn(30, repeated(20, i -> rpc("fetch", fetch("long"))), Answers.IGNORED);
    }

    @Test
    void longAnswersInJson() throws Exception {
        broker.create("read");
        broker.produce("read", Compression.NONE, new byte[700_000], List.of());
        broker.assertOthersGoOn(10, repeated(50, i -> rpc("fetch", fetch("read"))), Answers.READ);
    }

    @Test
    void searchesByTimeInABatchThatInflatesEnormously() throws Exception {
        broker.produce("inflating", Compression.ZSTD, new byte[60_000_000], List.of());
        long time = Long.MAX_VALUE / 2;
        byte[] list = rpc("listOffsets", "{partitions:[{topic:'inflating',partition:0,timestamp:" + time + "}]}");
        byte[] move = rpc(
                "alterOffsets",
                "{groupId:'g',dryRun:true,partitions:[{topic:'inflating',partition:0,to:{time:" + time + "}}]}");
        broker.assertOthersGoOn(4, repeated(60, i -> i % 2 == 0 ? list : move), Answers.IGNORED);
    }

    @Test
    void heartbeatsOfNewGroupsWithThousandsOfTopics() throws Exception {
        String topics = IntStream.range(0, 10_000)
                .mapToObj(i -> "'a-topic-with-a-long-name-" + i + "'")
                .collect(Collectors.joining(","));
        broker.assertOthersGoOn(
                4,
                repeated(
                        25,
                        i -> rpc(
                                "consumerGroupHeartbeat",
                                "{groupId:'g" + i + "',memberId:'m" + i + "',memberEpoch:0,subscribedTopics:[" + topics
                                        + "]}")),
                Answers.READ);
    }

    @Test
    void requestsThatNameOneTopicManyTimes() throws Exception {
        String names = String.join(",", Collections.nCopies(700_000, "'x'"));
        byte[] metadata = rpc("metadata", "{topics:[" + names + "]}");
        byte[] configs = rpc("describeConfigs", "{topics:[" + names + "]}");
        broker.assertOthersGoOn(4, repeated(4, i -> i % 2 == 0 ? metadata : configs), Answers.READ);
    }

    @Test
    void requestsForThousandsOfTopicsAndGroupsThatDoNotExist() throws Exception {
        String names = IntStream.range(0, 20_000).mapToObj(i -> "'x" + i + "'").collect(Collectors.joining(","));
        List<byte[]> requests = Stream.of("metadata", "describeConfigs", "deleteTopics", "deleteGroups")
                .map(method -> rpc(method, "{topics:[" + names + "],groups:[" + names + "]}"))
                .toList();
        broker.assertOthersGoOn(20, repeated(8, i -> requests.get(i % 4)), Answers.READ);
    }

    @Test
    void aRecordWithMillionsOfEmptyHeadersInJson() throws Exception {
        List<Header> headers = Collections.nCopies(4_000_000, new Header("", null));
        broker.produce("headers", Compression.ZSTD, new byte[1], headers);
        broker.assertOthersGoOn(300, repeated(100, i -> rpc("fetch", fetch("headers"))), Answers.READ);
    }

    @Test
    void streamsOfARecordThatInflatesEnormously() throws Exception {
        broker.create("streamed");
        broker.produce("streamed", Compression.ZSTD, new byte[60_000_000], List.of());
        String path = "/topics/streamed/stream?from=earliest&follow=false&filter=";
        String requests;
        try (RawHttp http = new RawHttp(broker.address())) {
            requests = http.head("GET", path) + "\r\n" + http.head("GET", path + "text") + "\r\n";
        }
        byte[] two = requests.getBytes(StandardCharsets.US_ASCII);
        broker.assertOthersGoOn(40, repeated(50, i -> two), Answers.READ);
    }

    @Test
    @EnabledIfSystemProperty(named = "minikafka.quiet", matches = "true", disabledReason = "HttpBytesTest is quicker")
    void thousandsOfShortRequestsOverHttp() throws Exception {
        byte[] request;
        try (RawHttp http = new RawHttp(broker.address())) {
            request = (http.head("GET", "/health/ready") + "\r\n").getBytes(StandardCharsets.US_ASCII);
        }
        broker.assertOthersGoOn(OTHER_HOST, 1000, repeated(1000, i -> request), Answers.READ);
    }

    @Test
    @EnabledIfSystemProperty(named = "minikafka.quiet", matches = "true", disabledReason = "FairQueueTest is quicker")
    void thousandsOfClientsOfAnotherHostThatComeAgain() throws Exception {
        byte[] request;
        try (RawHttp http = new RawHttp(broker.address())) {
            request = (http.head("GET", "/health/ready") + "\r\n").getBytes(StandardCharsets.US_ASCII);
        }
        broker.assertOthersGoOn(OTHER_HOST, 2000, repeated(20, i -> request), Answers.FIRST);
    }

    @Test
    void clientsThatComeAgainForEachFullAnswerInJson() throws Exception {
        broker.create("pages");
        for (int i = 0; i < 300; i++) {
            broker.produce("pages", Compression.GZIP, new byte[10_000], List.of());
        }
        broker.assertOthersGoOn(300, rpc("fetch", fetch("pages")), Answers.FIRST);
    }

    @Test
    void hugeRequestsThatWait() throws Exception {
        String many = IntStream.range(0, 40_000)
                .mapToObj(i -> "{topic:'long',partition:0,offset:1000000}")
                .collect(Collectors.joining(","));
        byte[] fetch = rpc("fetch", "{maxWaitMs:2000000000,partitions:[" + many + "]}");
        broker.assertOthersGoOn(10, repeated(4, i -> fetch), Answers.READ);
    }

    @Test
    @EnabledIfSystemProperty(named = "minikafka.quiet", matches = "true", disabledReason = "LoopShareTest is quicker")
    void largeRequestsThatWaitOnThousandsOfConnections() throws Exception {
        String many = String.join(",", Collections.nCopies(300, "{topic:'long',partition:0,offset:1000000}"));
        byte[] fetch = rpc("fetch", "{maxWaitMs:2000000000,minBytes:2000000000,partitions:[" + many + "]}");
        broker.assertOthersGoOn(OTHER_HOST, 2000, repeated(100, i -> fetch), Answers.READ);
    }

    /** Each is in use, so none can be closed for that. */
    @Test
    void moreConnectionsThanThereMayBe(@TempDir Path folder) throws Exception {
        byte[] fetch = rpc(
                "fetch",
                "{maxWaitMs:2000000000,minBytes:2000000000,partitions:[{topic:'bystanders',partition:0,offset:0}]}");
        try (AttackedBroker small = AttackedBroker.start(folder, "--set", "max.connections=1000")) {
            small.assertOthersGoOn(OTHER_HOST, 2000, fetch, Answers.READ);
        }
    }
}
