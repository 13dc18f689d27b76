package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's admin client names all groups in one request, and they are more than the lists of other requests may have. */
@Tag("long")
@Timeout(600)
final class ManyIdleGroupsTest extends BrokerTestBase {
    private static final int GROUPS = 30_000;

    @Test
    void allAreListedDescribedAndDeleted() throws Exception {
        start();
        RawClient client = connect();
        awaitGroups(client);
        createTopic(client, "orders", 1);
        commitInAll(client);
        String address = TestBroker.addressOf(broker());

        assertThat(CliTestBase.ok(CliTestBase.run("groups", "list", "--json", "--bootstrap-server", address))
                        .out())
                .hasLineCount(GROUPS);
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers", address, "request.timeout.ms", 120_000, "default.api.timeout.ms", 120_000))) {
            List<String> ids = admin.listGroups().all().get().stream()
                    .map(GroupListing::groupId)
                    .toList();
            assertThat(admin.describeConsumerGroups(ids).all().get().size()).isEqualTo(GROUPS);
            assertThat(admin
                            .listConsumerGroupOffsets(ids.stream()
                                    .collect(Collectors.toMap(id -> id, id -> new ListConsumerGroupOffsetsSpec())))
                            .all()
                            .get()
                            .values()
                            .stream()
                            .mapToInt(Map::size)
                            .sum())
                    .isEqualTo(GROUPS);

            admin.deleteConsumerGroups(ids).all().get();

            assertThat(admin.listGroups().all().get()).isEmpty();
        }
    }

    private static void commitInAll(RawClient client) throws IOException {
        List<Long> sent = new ArrayList<>();
        for (int group = 1; group <= GROUPS; group++) {
            sent.add(client.send(
                    "offsetCommit",
                    "{groupId:'run-" + group + "',partitions:[{topic:'orders',partition:0,offset:0}]}"));
            if (group % 100 == 0) {
                for (long id : sent) {
                    client.await(id).result();
                }
                sent.clear();
            }
        }
    }
}
