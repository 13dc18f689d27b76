package io.minikafka.sample.once;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Books the topic {@code payments} as a worker of the queue {@code ledger}. Any number of them can share the database. */
public final class PaymentWorker {
    private PaymentWorker() {}

    /** The arguments are the broker's address and the file of the database. */
    public static void main(String[] args) throws SQLException {
        Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "group.id", "ledger");
        try (Ledger ledger = new Ledger(Path.of(args[1]));
                var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("payments"));
            while (true) {
                // A poll accepts the records of the last one. After a crash before that, they come again.
                for (ConsumerRecord<String, String> payment : worker.poll(Duration.ofSeconds(1))) {
                    System.out.println((ledger.bookInAnyOrder(payment) ? "booked " : "duplicate ") + payment.key());
                }
            }
        }
    }
}
