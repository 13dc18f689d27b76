package io.minikafka.it;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The copy of a topic counts as grown if its source has grown, so that streams groups can refuse it. */
@Tag("slow")
final class MirroredGrowthTest extends MirrorTestBase {
    @Test
    void growthBeforeAndDuringTheMirrorIsRecordedButATakeoverIsNoGrowth() throws IOException {
        createTopic(there, "later", 1, "{}");
        createTopic(there, "taken", 3, "{}");
        createTopic(there, "taken-grown", 2, "{}");
        createTopic(there, "plain", 3, "{}");
        createTopic(here, "taken", 1, "{}");
        createTopic(here, "taken-grown", 3, "{}");
        grow("orders");
        grow("taken-grown");
        create();
        awaitMirror("/topics", "later");
        grow("later");

        promote("");

        List<JsonNode> topics = new ObjectMapper()
                .readTree(folder.resolve("target/topics.json").toFile())
                .findParents("topicId");
        assertThat(topics)
                .filteredOn(topic -> topic.get("partitions").asInt() == 3)
                .map(topic -> topic.get("name").asText() + " "
                        + topic.path("initialPartitions").asInt(3))
                .containsExactlyInAnyOrder("orders 1", "later 1", "taken-grown 2", "taken 3", "plain 3");
    }

    @Test
    void aCopyFromAnEarlierReleaseLearnsOfTheGrowth() throws Throwable {
        Path topics = folder.resolve("target/topics.json");
        String field = "\"initialPartitions\" : 1,";
        grow("orders");
        create();
        eventually(() -> assertThat(topics).content().contains(field));

        restartTarget(() -> Files.writeString(topics, Files.readString(topics).replace(field, "")));
        promote("");

        assertThat(topics).content().contains(field);
    }

    @Test
    void aGroupNewlyAcceptsOnlyTopicsThatAreCopied() throws IOException {
        String accept = "{groups:[{name:'NAME',set:{'streams.accepted.grown.topics':'orders:3,local:3'}}]}";
        grow("orders");
        createTopic(here, "local", 1, "{}");
        there.call("alterConfigs", accept.replace("NAME", "shop")).result();
        there.call("alterConfigs", accept.replace("NAME", "checked")).result();
        here.call("alterConfigs", accept.replace("NAME", "checked").replace("orders:3,", ""))
                .result();
        create();

        promote("");

        assertThat(new ObjectMapper()
                        .readTree(folder.resolve("target/topics.json").toFile())
                        .get("groupConfigs"))
                .map(one -> one.get("group").asText() + " "
                        + one.at("/configs/streams.accepted.grown.topics").asText())
                .containsExactlyInAnyOrder("shop orders:3", "checked orders:3,local:3");
    }

    private void grow(String topic) throws IOException {
        there.call("createPartitions", "{topics:[{name:'" + topic + "',partitions:3}]}")
                .result();
    }
}
