package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static io.minikafka.it.bucket.TieredTopic.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.recovery.StartMark;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tiered topics whose bucket or disk hangs or has lost something. No reader may skip a record. */
@Timeout(90)
@Tag("long")
final class TieredFaultsTest {
    @TempDir
    private Path folder;

    @Test
    void aDamagedObjectGivesAnErrorUntilItIsBack() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.writeOld("b");
            byte[] intact = Files.readAllBytes(topic.object(0));
            Files.write(topic.object(0), new byte[intact.length]);

            assertThat(topic.fetch(0)).contains("KAFKA_STORAGE_ERROR", "its checksum is wrong");
            assertThat(topic.ask("listOffsets", "", "timestamp:1").toString()).contains("KAFKA_STORAGE_ERROR");
            assertThat(topic.fetch(1)).contains("\"b\"");
            assertThat(broker.ask("saveBucket", "{}").toString()).contains("offsets 0 to 0 of clicks-0");
            assertThat(broker.describe().get("faults").toString())
                    .contains(topic.object(0).getFileName().toString());

            Files.write(topic.object(0), intact);
            topic.awaitRecords("0:a", "1:b");
            broker.save();
        }
    }

    @Test
    void aMissingObjectCostsNoOtherRecordsAndIsAFaultUntilItIsTrimmed() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.writeOld("b");
            topic.writeOld("c");
            Path lost = topic.object(1);
            Files.delete(lost);

            assertThat(broker.ask("saveBucket", "{}").toString()).contains(lost.getFileName() + " is missing");
            assertThat(topic.fetch(0)).contains("\"a\"");
            assertThat(topic.fetch(1)).contains("KAFKA_STORAGE_ERROR");
            assertThat(broker.restore("new", "--take-over").err()).contains(lost.getFileName() + " is missing");

            broker.stop();
            broker.restored("new", "--take-over", "--accept-incomplete");
            broker.start("new");
            topic.trim(2);
            broker.save();
            assertThat(broker.read(NAME)).containsExactly("2:c");
        }
    }

    @Test
    void anEmptyBucketGetsNothingAndNoOldOffsetIsOutOfRange() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            broker.stop();
            Path away = Files.move(broker.bucket, folder.resolve("away"));

            broker.start("data").produce(NAME, "b");

            assertThat(broker.ask("saveBucket", "{}").toString()).contains("the bucket is empty, but tiered topics");
            assertThat(broker.objects("restore-points")).isEmpty();
            assertThat(topic.ask("listOffsets", "", "timestamp:'earliest'").toString())
                    .contains("OFFSET_NOT_AVAILABLE");
            assertThat(topic.ask("fetch", "format:'batches',maxWaitMs:0,", "offset:0")
                            .toString())
                    .contains("\"logStartOffset\":0")
                    .doesNotContain("error");
            assertThat(topic.fetch(1)).contains("\"b\"");

            assertThat(broker.bucket).doesNotExist();
            Files.move(away, broker.bucket);
            topic.offload();
            topic.awaitRecords("0:a", "1:b");
        }
    }

    @Test
    void anIdleBrokerKeepsExpiredSegmentsIfItsBucketIsGone() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder, "bucket.interval.ms=100")) {
            BackedUpBroker broker = topic.broker();
            topic.configure("'local.retention.ms':'12000','segment.ms':'1'");
            broker.produce(NAME, "a");
            eventually(() -> assertThat(broker.objects("segments")).hasSize(1));
            broker.save();

            Files.move(broker.bucket, folder.resolve("away"));

            eventually(
                    () -> assertThat(broker.describe().get("faults").toString()).contains("tiered topics keep"));
            assertThat(topic.localBytes()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatALostRestorePointHasDeletedDoNotComeBackUnasked(boolean isNewest) throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.writeOld("b");
            topic.trim(1);
            Path deletion = Collections.max(broker.objects("restore-points"));
            if (!isNewest) {
                broker.produce("orders", "other");
            }
            broker.stop();
            Files.delete(deletion);

            broker.start("data");

            assertThat(broker.ask("saveBucket", "{}").toString())
                    .contains(deletion.getFileName().toString(), "--begin-anew", "topics trim");
            assertThat(topic.ask("fetch", "format:'json',maxWaitMs:0,", "offset:0")
                            .toString())
                    .contains("OFFSET_NOT_AVAILABLE")
                    .doesNotContain("being downloaded");

            broker.call("saveBucket", "{beginAnew:true}");
            assertThat(broker.describe().get("warnings").toString()).contains("repeat that deletion");
            topic.awaitRecords("0:a", "1:b");
        }
    }

    @Test
    void aBrokenChainIsRebuiltWithAllOldRecords() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.writeOld("b");
            broker.stop();
            Files.delete(broker.objects("restore-points").get(0));

            broker.start("data");
            broker.save();

            assertThat(broker.describe().get("warnings").toString()).contains("01.json.gz is missing", "was rebuilt");
            topic.awaitRecords("0:a", "1:b");
            assertThat(broker.verify().status()).isZero();
        }
    }

    @Test
    void aLocalLogThatBeginsLaterDoesNotDeleteTheOldRecords() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.configure("'local.retention.ms':'-2'");
            broker.produce(NAME, "b", "c");
            broker.stop();
            StartMark.set(FileSystem.local(), folder.resolve("data/clicks-0"), 2); // a deletion moves it first
            Files.writeString(folder.resolve("data/clicks-0/log-start-offset-checkpoint"), "0\n1\n2\n");

            broker.start("data");

            assertThat(broker.ask("saveBucket", "{}").toString()).contains("its local log begins at 2", "topics trim");
            assertThat(topic.fetch(0)).contains("\"a\"");
            assertThat(topic.fetch(1)).contains("KAFKA_STORAGE_ERROR");
            topic.trim(2);
            broker.save();
        }
    }

    @Test
    void oldRecordsOfAnotherHistoryAreNotServed() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.writeOld("b");
            broker.stop();
            Files.writeString(folder.resolve("data/clicks-0/leader-epoch-checkpoint"), "0\n2\n0 0\n1 1\n");
            try (DirectoryStream<Path> checksums =
                    Files.newDirectoryStream(folder.resolve("data/clicks-0"), "epochs-*")) {
                for (Path checksum : checksums) {
                    Files.delete(checksum); // or the edited file would count as damaged
                }
            }

            broker.start("data");

            assertThat(broker.ask("saveBucket", "{}").toString()).contains("unclean election", "topics trim");
            assertThat(topic.fetch(0)).contains("\"a\"");
            assertThat(topic.fetch(1)).contains("KAFKA_STORAGE_ERROR", "unclean election");
            topic.trim(2);
            broker.save();
        }
    }

    @Test
    void aLostPartitionIsRestoredWithItsOldRecords() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.configure("'local.retention.ms':'-2'");
            broker.produce(NAME, "b");
            broker.stop();
            ClusterNodes.delete(folder.resolve("data/clicks-0"));

            broker.start("data");
            assertThat(topic.fetch(0)).contains("restore --partition clicks-0");
            broker.stop();
            broker.restored("data", "--partition", "clicks-0");
            broker.start("data");

            topic.awaitRecords("0:a", "1:b");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a symbolic link")
    void everyReaderWaitsForTheStoreWhileLocalRecordsAreServed() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            broker.createTopic("dead", "'errors.deadletterqueue.group.enable':'true'");
            configureQueue(broker, "plain", "");
            configureQueue(broker, "ordered", ",'share.ordering':'key'");
            configureQueue(
                    broker,
                    "rejecting",
                    ",'errors.deadletterqueue.topic.name':'dead','errors.deadletterqueue.copy.record.enable':'true','share.record.lock.duration.ms':'60000'");
            broker.save();
            broker.produce(NAME, "old");
            String receipt = receive(topic, "rejecting").get().replaceFirst("(?s).*\"receipt\":\"([^\"]+).*", "$1");
            topic.offload();
            Path object = topic.object(0);
            Path away = Files.move(object, folder.resolve("away"));
            Files.createSymbolicLink(object, object); // each request fails with an I/O error, as if the store were down
            broker.produce(NAME, "new");
            broker.produce("local", "local");

            try (KafkaConsumer<String, String> consumer = topic.consumer()) {
                consumer.assign(List.of(new TopicPartition(NAME, 0), new TopicPartition("local", 0)));
                consumer.seekToBeginning(List.of());
                assertThat(TieredTopic.poll(consumer, 1)).containsExactly("local");
                assertThat(topic.fetch(1)).contains("\"new\"");
                assertThat(post(topic, "/queues/rejecting/acknowledge", "{'reject':['" + receipt + "']}")
                                .get())
                        .doesNotContain("error");
                List<CompletableFuture<String>> readers = List.of(
                        receive(topic, "plain"),
                        receive(topic, "ordered"),
                        send(request(topic, "/topics/clicks/stream?from=earliest&follow=false")),
                        send(request(topic, "/topics/clicks/stream?from=2001-01-01T00:00:00Z&follow=false")));
                CompletableFuture<String> search = post(
                        topic,
                        "/rpc",
                        "{'jsonrpc':'2.0','id':1,'method':'fetch','params':{'format':'json','maxWaitMs':0,'filter':'old',"
                                + "'partitions':[{'topic':'clicks','partition':0,'offset':0}]}}");

                assertOnlyTheOldFetchWaits(broker);
                assertThat(search.get()).contains("OFFSET_NOT_AVAILABLE");
                assertThat(readers).noneMatch(CompletableFuture::isDone);
                assertThat(broker.read("dead")).isEmpty();
                assertThat(broker.ask("saveBucket", "{}").toString()).contains("clicks-0 cannot be downloaded");

                Files.move(away, object, StandardCopyOption.ATOMIC_MOVE);

                for (CompletableFuture<String> reader : readers) {
                    assertThat(reader.get()).contains("\"old\"");
                }
                assertThat(TieredTopic.poll(consumer, 2)).containsExactly("old", "new");
                eventually(() -> assertThat(broker.read("dead")).containsExactly("0:old"));
            }
        }
    }

    /** Opening a named pipe blocks until somebody opens its other end. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs mkfifo")
    void aHangingDownloadStallsNeitherOtherReadsNorTheBackupNorTheStop() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            topic.writeOld("a");
            Path pipe = topic.object(0);
            Files.delete(pipe);
            assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                    .isZero();

            assertThat(topic.ask("fetch", "format:'batches',maxWaitMs:100,", "offset:0")
                            .has("error"))
                    .isFalse();
            topic.writeOld("b");
            assertThat(topic.fetch(1)).contains("\"b\"");
            topic.broker().stop();

            FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE)
                    .close();
        }
    }

    private static void assertOnlyTheOldFetchWaits(BackedUpBroker broker) throws IOException {
        String fetch = "{format:'json',maxWaitMs:%d,partitions:[{topic:'clicks',partition:0,offset:%d}]}";
        try (RawClient client = new RawClient(broker.broker().address())) {
            long old = client.send("fetch", fetch.formatted(0, 0));
            client.call("fetch", fetch.formatted(100, 2));

            assertThat(client.isAnswered(old)).isFalse();
            assertThat(client.await(old).result().toString()).contains("OFFSET_NOT_AVAILABLE");
        }
    }

    private static void configureQueue(BackedUpBroker broker, String group, String more) throws IOException {
        broker.call(
                "alterConfigs",
                "{groups:[{name:'" + group + "',set:{'share.auto.offset.reset':'earliest'" + more + "}}]}");
    }

    private static CompletableFuture<String> receive(TieredTopic topic, String group) {
        return post(topic, "/queues/" + group + "/receive", "{'topics':['clicks'],'maxWaitMs':60000}");
    }

    private static CompletableFuture<String> post(TieredTopic topic, String path, String json) {
        return send(request(topic, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    private static HttpRequest.Builder request(TieredTopic topic, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + topic.address() + path))
                .version(HttpClient.Version.HTTP_1_1);
    }

    private static CompletableFuture<String> send(HttpRequest.Builder request) {
        return HttpClient.newHttpClient()
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body);
    }
}
