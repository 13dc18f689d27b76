package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A partition on brokers 1, 2 and 3 with the values 0 to 99 in five segments, and ways to damage its files. */
record DamagedTopic(Path folder, String name) {
    static final Duration LIMIT = Duration.ofSeconds(90);
    static final List<String> VALUES = IntStream.range(0, 100)
            .mapToObj(i -> "%03d".formatted(i).repeat(1000))
            .toList();

    static Ran command(String address, String... words) {
        return CliTestBase.run(Stream.concat(Stream.of(words), Stream.of("--bootstrap-server", address))
                .toArray(String[]::new));
    }

    /** Each segment gets four batches of five records. */
    DamagedTopic write(RawClient client) throws IOException {
        client.call(
                        "createTopics",
                        "{topics:[{name:'" + name
                                + "',replicas:[{brokers:[1,2,3]}],configs:{'segment.bytes':'65536'}}]}")
                .result();
        await().atMost(LIMIT)
                .until(() -> !BrokerTestBase.fetchJson(client, name, 0, 0).has("error"));
        for (int i = 0; i < VALUES.size(); i += 5) {
            String records = VALUES.subList(i, i + 5).stream()
                    .map(value -> "{value:'" + value + "'}")
                    .collect(Collectors.joining(","));
            assertThat(client.call(
                                    "produce",
                                    "{acks:-1,partitions:[{topic:'" + name + "',partition:0,records:[" + records
                                            + "]}]}")
                            .result()
                            .findValues("error"))
                    .isEmpty();
        }
        awaitEqualReplicas();
        return this;
    }

    Path directory(int broker) {
        return folder.resolve("broker-" + broker).resolve(name + "-0");
    }

    Path segment(int broker, long baseOffset) {
        return SegmentFiles.path(directory(broker), baseOffset, SegmentFiles.LOG);
    }

    void deleteWithIndexes(int broker, long baseOffset) throws IOException {
        assertThat(segment(broker, baseOffset)).exists();
        SegmentFiles.delete(FileSystem.local(), directory(broker), baseOffset);
    }

    /** Changes a bit in the batch that begins at {@code offset}. */
    void flip(int broker, int offset, int positionInBatch) throws IOException {
        Path file = segment(broker, offset - offset % 20);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 4 * (offset % 20 / 5) + positionInBatch] ^= 1;
        Files.write(file, bytes, StandardOpenOption.WRITE);
    }

    void awaitEqualReplicas() {
        await("equal replicas of " + name)
                .atMost(LIMIT)
                .ignoreException(NoSuchFileException.class)
                .until(() -> Arrays.equals(content(1), content(2)) && Arrays.equals(content(2), content(3)));
    }

    private byte[] content(int broker) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Path file : FileSystem.local().list(directory(broker))) {
            if (file.toString().endsWith(SegmentFiles.LOG)) {
                all.write(Files.readAllBytes(file));
            }
        }
        return all.toByteArray();
    }

    /** Reads from offset 0 to the end as a consumer does, repeating refused requests. */
    List<String> read(RawClient client) {
        List<JsonNode> records = new ArrayList<>();
        LongSupplier next = () -> records.isEmpty()
                ? 0
                : records.get(records.size() - 1).get("offset").asLong() + 1;
        await("the records of " + name).atMost(LIMIT).until(() -> {
            BrokerTestBase.fetchJson(client, name, 0, next.getAsLong())
                    .path("records")
                    .forEach(records::add);
            return next.getAsLong() == VALUES.size();
        });
        return records.stream().map(record -> record.get("value").asText()).toList();
    }
}
