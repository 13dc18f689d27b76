package io.minikafka.it.mirror;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of a topic counts as grown if its source has grown, so that streams groups can refuse it. */
final class MirroredGrowthTest extends MirrorTestBase {
    private static final String ACCEPTED = "streams.accepted.grown.topics";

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
        here.call("alterConfigs", accept.replace("NAME", "checked")).result();
        create();

        promote("");

        assertThat(new ObjectMapper()
                        .readTree(folder.resolve("target/topics.json").toFile())
                        .get("groupConfigs"))
                .map(one -> one.get("group").asText() + " "
                        + one.at("/configs/streams.accepted.grown.topics").asText())
                .containsExactlyInAnyOrder("shop orders:3", "checked orders:3,local:3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders:3", ""})
    void anEntryThatIsRemovedHereDoesNotComeBack(String shorter) throws IOException {
        createTopic(there, "clicks", 3, "{}");
        accept(there, "orders:3,clicks:3");
        create();
        eventually(() -> assertThat(acceptedHere()).isEqualTo("orders:3,clicks:3"));
        awaitRound();

        accept(here, shorter);

        assertHoldsUpAPromotion(ACCEPTED + "=" + shorter + " here");
        assertThat(acceptedHere()).isEqualTo(shorter);
        accept(there, shorter);
        promote("");
    }

    @Test
    void aWithdrawalAtTheSourceIsNoticedIfOnlyUncopiedTopicsRemain() throws IOException {
        setGroupConfigs(here, "shop", "set:{'streams.num.standby.replicas':'1'}");
        accept(there, "orders:3,local:3");
        create();
        eventually(() -> assertThat(acceptedHere()).isEqualTo("orders:3"));

        accept(there, "local:3");

        assertHoldsUpAPromotion(ACCEPTED + "=orders:3 here and an empty value at the source (not counting");
        accept(here, "");
        promote("");
    }

    @Test
    void theListThatAnObstacleNamesLetsASecondMirrorBePromoted() throws IOException {
        createTopic(there, "clicks", 3, "{}");
        accept(there, "orders:3,clicks:3,local:3");
        create("first", source, ",topicPattern:'clicks'").result();
        eventually(() -> assertThat(acceptedHere()).isEqualTo("clicks:3"));
        create("second", source, ",topicPattern:'orders'").result();
        here.call("alterMirror", "{name:'second',action:'promote'}").result();
        awaitSecond("waitingFor", "=clicks:3 here and orders:3,clicks:3 at the source");

        accept(here, "orders:3,clicks:3");

        awaitSecond("state", "PROMOTED");
    }

    private void awaitSecond(String field, String part) {
        eventually(() -> assertThat(here.call("describeMirrors", "{}")
                        .result()
                        .at("/mirrors/1/" + field)
                        .toString())
                .contains(part));
    }

    private static void accept(RawClient client, String topics) throws IOException {
        setGroupConfigs(client, "shop", "set:{'" + ACCEPTED + "':'" + topics + "'}");
    }

    private String acceptedHere() throws IOException {
        return config("groups:['shop']", ACCEPTED);
    }

    private void grow(String topic) throws IOException {
        there.call("createPartitions", "{topics:[{name:'" + topic + "',partitions:3}]}")
                .result();
    }
}
