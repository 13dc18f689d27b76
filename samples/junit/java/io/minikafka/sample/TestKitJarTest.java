package io.minikafka.sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import io.minikafka.test.TestRecord;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test kit as an application gets it: one jar, which does not meet any other version of what is inside. */
@MiniKafkaTest(topics = "orders")
class TestKitJarTest {
    @Test
    void allItsClassesHaveNamesOfItsOwn() throws IOException, URISyntaxException {
        File jar = new File(MiniKafka.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (ZipFile files = new ZipFile(jar)) {
            List<String> foreign = files.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class") && !name.startsWith("io/minikafka/test/"))
                    .toList();
            assertEquals(List.of(), foreign);
        }
    }

    @Test
    void itNamesItsLibrariesForVulnerabilityScanners() {
        assertNotNull(MiniKafka.class.getResource("/META-INF/maven/io.netty/netty-buffer/pom.properties"));
    }

    /** The dependencies of this module are the kit, JUnit and Kafka's clients. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.netty.buffer.ByteBuf",
                "com.google.re2j.Pattern",
                "io.minikafka.broker.Broker",
                "io.minikafka.broker.disk.FaultyDisk",
                "ch.qos.logback.classic.Logger",
                "picocli.CommandLine",
                "io.micrometer.core.instrument.Meter",
                "org.springframework.test.context.TestContext"
            })
    void itBringsNoOtherJar(String name) {
        assertThrows(ClassNotFoundException.class, () -> Class.forName(name));
    }

    /** The codecs are those of Kafka's clients. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void itReadsEveryCompression(String codec, MiniKafka kafka) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(kafka.properties("compression.type", codec))) {
            producer.send(new ProducerRecord<>("orders", "ann", "one coffee")).get();
        }
        List<TestRecord> orders = kafka.topic("orders").records();
        assertEquals(1, orders.size());
        assertEquals("one coffee", orders.get(0).value());
    }
}
