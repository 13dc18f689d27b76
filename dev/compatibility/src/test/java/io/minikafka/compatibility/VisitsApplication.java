package io.minikafka.compatibility;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** Repartitions visits by their page, joins them with the titles of the pages, and counts them exactly once. */
public final class VisitsApplication {
    static final String GROUP = "counter";
    static final String VISITS = "visits";
    static final String TITLES = "titles";
    static final String COUNTS = "counts";

    /** The key of a visit at which the instance in a separate process crashes. */
    static final String CRASH = "crash";

    private VisitsApplication() {}

    /** The arguments are the broker's address and the state directory. The process ends with its input at the latest. */
    public static void main(String[] args) throws IOException {
        create(args[0], Path.of(args[1]), 2, () -> Runtime.getRuntime().halt(1)).start();
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    /** The port only tells instances apart; nothing listens or connects there. */
    static KafkaStreams create(String address, Path state, int port, Runnable crash) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(VISITS)
                .map((visitor, page) -> KeyValue.pair(page, visitor))
                .join(builder.<String, String>table(TITLES, Materialized.as(TITLES)), (visitor, title) -> {
                    if (visitor.equals(CRASH)) {
                        crash.run();
                    }
                    return title;
                })
                .groupByKey()
                .count(Materialized.as(COUNTS))
                .toStream()
                .mapValues((page, count) -> page + "=" + count)
                .to(COUNTS);
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", address);
        config.put("application.id", GROUP);
        config.put("application.server", "localhost:" + port);
        config.put("group.protocol", "streams");
        config.put("processing.guarantee", "exactly_once_v2");
        config.put("state.dir", state.toString());
        config.put("statestore.cache.max.bytes", 0);
        config.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        return new KafkaStreams(builder.build(), new StreamsConfig(config));
    }
}
