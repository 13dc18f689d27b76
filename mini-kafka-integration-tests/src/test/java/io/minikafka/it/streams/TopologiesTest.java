package io.minikafka.it.streams;

import static io.minikafka.it.streams.SummingApplication.CHANGELOG;
import static io.minikafka.it.streams.SummingApplication.INPUT;
import static io.minikafka.it.streams.SummingApplication.KEYS;
import static io.minikafka.it.streams.SummingApplication.OUTPUT;
import static io.minikafka.it.streams.SummingApplication.REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The broker creates the internal topics that a topology needs, with partition counts that bring equal keys together. */
@Tag("quick")
final class TopologiesTest extends StreamsTestBase {
    @Test
    void anApplicationRepartitionsAndAggregates() throws Exception {
        application.start();

        application.process(1, 3);

        assertThat(application.listing().type()).contains(GroupType.STREAMS);
        assertThat(application.admin().listTopics().names().get())
                .containsExactlyInAnyOrder(INPUT, OUTPUT, REPARTITION, CHANGELOG);
    }

    @Test
    @Tag("slow")
    void aRepartitionedStreamJoinsOneWithFewerPartitions() throws Exception {
        application.createTopic("payments", 3);
        application.write(INPUT, forEachKey(key -> "order " + key, key -> key));
        application.write("payments", forEachKey(key -> key, key -> "payment " + key));

        application
                .instance(TopologiesTest::joinPayments, "num.stream.threads=2")
                .start();

        awaitLatest(forEachKey(key -> key, key -> key + " has payment " + key));
    }

    private static void joinPayments(StreamsBuilder builder) {
        builder.<String, String>stream(INPUT)
                .selectKey((order, customer) -> customer)
                .join(
                        builder.<String, String>stream("payments"),
                        (customer, payment) -> customer + " has " + payment,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)))
                .to(OUTPUT);
    }

    @Test
    @Tag("long")
    void aForeignKeyJoinFollowsATableWithOtherPartitions() throws Exception {
        application.createTopic("customers", 3);
        application.write(INPUT, forEachKey(key -> "order " + key, key -> key));
        application
                .instance(TopologiesTest::joinCustomers, "num.stream.threads=2")
                .start();

        for (String city : List.of("Oslo", "Rome")) {
            application.write("customers", forEachKey(key -> key, key -> city));

            awaitLatest(forEachKey(key -> "order " + key, key -> key + " in " + city));
        }
    }

    private static void joinCustomers(StreamsBuilder builder) {
        KTable<String, String> customers = builder.table("customers");
        builder.<String, String>table(INPUT)
                .join(customers, customer -> customer, (customer, city) -> customer + " in " + city)
                .toStream()
                .to(OUTPUT);
    }

    private static Map<String, String> forEachKey(UnaryOperator<String> key, UnaryOperator<String> value) {
        return KEYS.stream().collect(Collectors.toMap(key, value));
    }

    private void awaitLatest(Map<String, String> expected) {
        application.awaitOutput("read_committed", output -> {
            Map<String, String> latest = new HashMap<>();
            output.forEach((key, values) -> latest.put(key, values.get(values.size() - 1)));
            return latest.equals(expected);
        });
    }
}
