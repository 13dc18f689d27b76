import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.test.MiniKafka;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Writes a record to the broker of the test kit, and prints it. */
public final class Orders {
    public static void main(String[] args) {
        try (MiniKafka broker = MiniKafka.start()) {
            String address = broker.bootstrapServers();
            var text = new StringSerializer();
            try (var producer = new MiniKafkaProducer<>(Map.of("bootstrap.servers", address), text, text)) {
                producer.send(new ProducerRecord<>("orders", "ann", "one coffee")).join();
            }
            var group = Map.of("bootstrap.servers", address, "group.id", "billing", "auto.offset.reset", "earliest");
            try (var consumer = new MiniKafkaConsumer<>(group, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                for (var order : consumer.poll(Duration.ofMinutes(5))) {
                    System.out.println(order.key() + " ordered " + order.value() + " with " + SoftwareVersion.CURRENT);
                }
            }
        }
    }
}
