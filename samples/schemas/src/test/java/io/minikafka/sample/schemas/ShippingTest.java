package io.minikafka.sample.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.minikafka.common.serialization.SerializationException;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.serializers.AvroSerializer;
import io.minikafka.serializers.ProtobufDeserializer;
import io.minikafka.serializers.ProtobufSerializer;
import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The generated classes have version 2 of their schemas. Services with version 1 are still running. */
@MiniKafkaTest(topics = {"orders", "shipments"})
@Timeout(120)
class ShippingTest {
    private static void send(MiniKafka kafka, Class<?> serializer, String topic, Object value) {
        try (Producer<String, Object> producer = new MiniKafkaProducer<>(Map.of(
                "bootstrap.servers",
                kafka.bootstrapServers(),
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                serializer))) {
            producer.send(new ProducerRecord<>(topic, value)).join();
        }
    }

    private static Schema firstVersion() throws IOException {
        try (InputStream text = ShippingTest.class.getResourceAsStream("/order-v1.avsc")) {
            return new Schema.Parser().parse(text);
        }
    }

    @Test
    void oldAndNewServicesUnderstandEachOther(MiniKafka kafka) throws IOException {
        send(
                kafka,
                ProtobufSerializer.class,
                "shipments",
                Version1.Shipment.newBuilder().setCustomer("Eve").build());
        send(
                kafka,
                AvroSerializer.class,
                "orders",
                new GenericRecordBuilder(firstVersion())
                        .set("customer", "Ann")
                        .set("count", 3)
                        .build());
        send(kafka, AvroSerializer.class, "orders", new Order("Bob", 1, Delivery.EXPRESS, LocalDate.of(2030, 1, 31)));

        try (Shipping shipping = new Shipping(kafka.bootstrapServers())) {
            int shipped = 0;
            while (shipped < 2) {
                shipped += shipping.ship(Duration.ofSeconds(1));
            }
        }

        assertEquals(
                List.of(
                        "{\"customer\":\"Ann\",\"count\":3,\"postage\":{\"currency\":\"EUR\",\"cents\":\"400\"}}",
                        "{\"customer\":\"Bob\",\"count\":1,\"postage\":{\"currency\":\"EUR\",\"cents\":\"900\"}}"),
                kafka.topic("shipments").awaitValues(3).subList(1, 3));
        try (var oldReader = new ProtobufDeserializer<>(Version1.Shipment.class)) {
            oldReader.configure(Map.of("bootstrap.servers", kafka.bootstrapServers()), false);
            byte[] newShipment = kafka.topic("shipments").records().get(2).valueBytes();
            assertEquals("Bob", oldReader.deserialize("shipments", newShipment).getCustomer());
        }
    }

    @Test
    void aVersionThatCannotReadOldRecordsIsRefused(MiniKafka kafka) throws IOException {
        kafka.registerSchema("orders-value", firstVersion().toString());
        Schema withoutDefault = SchemaBuilder.record(Order.class.getName())
                .fields()
                .requiredString("address")
                .endRecord();
        Object order = new GenericRecordBuilder(withoutDefault)
                .set("address", "Main Street")
                .build();

        SerializationException refused =
                assertThrows(SerializationException.class, () -> send(kafka, AvroSerializer.class, "orders", order));

        assertTrue(refused.getMessage().contains("address"), refused.getMessage());
    }
}
