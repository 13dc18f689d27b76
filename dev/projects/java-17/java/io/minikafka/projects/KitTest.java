package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import java.io.DataInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@MiniKafkaTest(topics = "orders")
class KitTest {
    @Test
    void aClassForJava17UsesTheKit(MiniKafka kafka) throws IOException {
        kafka.send("orders", "ann", "one coffee");

        assertThat(kafka.topic("orders").awaitValues(1)).containsExactly("one coffee");
        try (var classFile = new DataInputStream(getClass().getResourceAsStream("KitTest.class"))) {
            assertThat(classFile.readLong()).as("the version of Java 17").isEqualTo(0xCAFEBABE_0000_003DL);
        }
    }
}
