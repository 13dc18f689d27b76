import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.common.rpc.BrokerException;
import io.minikafka.common.rpc.ErrorCode;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.OffsetAndMetadata;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Uses each deprecated form. It compiles with the jars of release 7656b21, and prints the same with them. */
public class OldProgram {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    public static void main(String[] args) {
        Map<String, String> settings = Map.of("bootstrap.servers", args[0]);
        administer(settings);
        produce(settings);
        consume(Map.of("bootstrap.servers", args[0], "group.id", "billing", "auto.offset.reset", "none"));
        BrokerException own = new BrokerException(ErrorCode.of(6), "moved");
        System.out.println(own + ", " + own.retriable() + ", " + (own.code().retry() == ErrorCode.Retry.AFTER_METADATA));
    }

    private static void administer(Map<String, String> settings) {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(settings)) {
            for (ConfigEntry entry : admin.describeBrokerConfigs().join()) {
                if (entry.name().equals("broker.id")) {
                    System.out.println("broker " + entry.value());
                }
            }
            admin.createTopic(new NewTopic("orders", 1)).join();
            admin.createTopic(new NewTopic("orders", 1)).join();
        } catch (CompletionException e) {
            switch (((BrokerException) e.getCause()).code()) {
                case TOPIC_ALREADY_EXISTS:
                    System.out.println("exists");
                    break;
                default:
                    throw e;
            }
        }
    }

    private static void produce(Map<String, String> settings) {
        try (MiniKafkaProducer<String, String> producer =
                new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            List<Header> headers = List.of(new Header("trace", new byte[1]));
            ProducerRecord<String, String> record = new ProducerRecord<>("orders", 0, "ann", "coffee", headers);
            producer.send(record).join();
            System.out.println("sent " + record.headers().size() + " " + record.headers().get(0).name());
        }
    }

    private static void consume(Map<String, String> settings) {
        try (MiniKafkaConsumer<String, String> consumer =
                new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            try {
                consumer.position(ORDERS);
            } catch (BrokerException e) {
                System.out.println("caught " + e.getClass().getSimpleName() + " " + e.code().name());
            }
            consumer.seek(ORDERS, new OffsetAndMetadata(0));
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(30))) {
                if (!record.headers().isEmpty()) {
                    record.headers().stream().map(Header::name).forEach(name -> System.out.println("got " + name));
                }
            }
            commit(consumer);
        }
    }

    /** The casts are those that the compiler has put into old classes. */
    private static void commit(MiniKafkaConsumer<String, String> consumer) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        offsets.put(ORDERS, new OffsetAndMetadata(0, "first"));
        consumer.commitSync(offsets);
        System.out.println("committed " + ((OffsetAndMetadata) consumer.committed(Set.of(ORDERS)).get(ORDERS)));

        consumer.commitAsync(offsets, (done, failure) -> System.out.println("chosen " + done.equals(offsets)));
        consumer.commitAsync(
                (done, failure) -> System.out.println("position " + ((OffsetAndMetadata) done.get(ORDERS)).offset()));
        consumer.commitSync(offsets, Duration.ofSeconds(30));
    }
}
