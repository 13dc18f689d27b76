package io.minikafka.compatibility;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection.TopicIdCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/** Topics and configs. */
final class TopicQuestions {
    private final Admin admin;
    private final Answers answers;

    TopicQuestions(Admin admin, Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    void ask() {
        create();
        change();
        configs();
    }

    private Callable<?> create(NewTopic topic) {
        return () -> {
            var created = admin.createTopics(List.of(topic));
            return created.numPartitions(topic.name()).get() + " partitions, "
                    + created.replicationFactor(topic.name()).get() + " replicas";
        };
    }

    private static NewTopic topic(String name, int partitions, int replicas) {
        return new NewTopic(name, partitions, (short) replicas);
    }

    private void create() {
        answers.see("create a topic", create(topic("orders", 3, 1)));
        answers.see("create a topic that exists", create(topic("orders", 3, 1)));
        answers.see(
                "create a topic with the broker's defaults",
                create(new NewTopic("defaults", Optional.empty(), Optional.empty())));
        answers.see("create a topic with 0 partitions", create(topic("t", 0, 1)));
        answers.see("create a topic with -2 partitions", create(topic("t", -2, 1)));
        answers.see("create a topic with 0 replicas", create(topic("t", 1, 0)));
        answers.see("create a topic with 3 replicas", create(topic("replicated", 1, 3)));
        for (String name : List.of("", ".", "..", "a b", "a/b", "ä", "x".repeat(249), "x".repeat(250))) {
            answers.see("create a topic called '" + name + "'", create(topic(name, 1, 1)));
        }
        answers.see("create orders.eu", create(topic("orders.eu", 1, 1)));
        answers.see("create orders_eu beside orders.eu", create(topic("orders_eu", 1, 1)));
        answers.see(
                "create a topic on broker 1", create(new NewTopic("assigned", Map.of(0, List.of(1), 1, List.of(1)))));
        answers.see("create a topic on broker 7", create(new NewTopic("elsewhere", Map.of(0, List.of(7)))));
        answers.see("create a topic with a gap in its partitions", create(new NewTopic("gap", Map.of(1, List.of(1)))));
        answers.see(
                "create a topic with an unknown config",
                create(topic("t", 1, 1).configs(Map.of("no.such.config", "1"))));
        answers.see(
                "create a topic with a bad config", create(topic("t", 1, 1).configs(Map.of("retention.ms", "soon"))));
        answers.see(
                "validate a topic",
                () -> admin.createTopics(
                                List.of(topic("validated", 1, 1)), new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get());
        answers.see(
                "list topics",
                () -> admin.listTopics().names().get().stream().sorted().toList());
        answers.see(
                "list internal topics",
                () -> admin.listTopics(new ListTopicsOptions().listInternal(true)).listings().get().stream()
                        .filter(listed -> listed.isInternal())
                        .map(listed -> listed.name())
                        .sorted()
                        .toList());
    }

    private void change() {
        answers.see("describe a topic", () -> {
            TopicDescription topic = admin.describeTopics(List.of("orders"))
                    .allTopicNames()
                    .get()
                    .get("orders");
            var partition = topic.partitions().get(0);
            return topic.partitions().size() + " partitions, leader "
                    + partition.leader().id() + ", replicas "
                    + partition.replicas().size() + ", internal " + topic.isInternal() + ", elr " + partition.elr();
        });
        answers.see(
                "describe an unknown topic",
                () -> admin.describeTopics(List.of("none")).allTopicNames().get());
        answers.see(
                "describe an unknown topic id",
                () -> admin.describeTopics(TopicIdCollection.ofTopicIds(List.of(new Uuid(1, 2))))
                        .allTopicIds()
                        .get());
        answers.see("grow a topic", grow("orders", 4));
        answers.see("grow a topic to what it has", grow("orders", 4));
        answers.see("make a topic smaller", grow("orders", 2));
        answers.see("grow an unknown topic", grow("none", 2));
        answers.see(
                "delete a topic",
                () -> admin.deleteTopics(List.of("assigned")).all().get());
        answers.see(
                "delete an unknown topic",
                () -> admin.deleteTopics(List.of("none")).all().get());
        answers.see(
                "delete an unknown topic id",
                () -> admin.deleteTopics(TopicIdCollection.ofTopicIds(List.of(new Uuid(1, 2))))
                        .all()
                        .get());
    }

    private Callable<?> grow(String topic, int partitions) {
        return () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                .all()
                .get();
    }

    private void configs() {
        ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        answers.see("set a config", alter(orders, "retention.ms", "1000", OpType.SET));
        answers.see("set a bad config", alter(orders, "retention.ms", "soon", OpType.SET));
        answers.see("set an unknown config", alter(orders, "no.such.config", "1", OpType.SET));
        answers.see("append to a config that is no list", alter(orders, "retention.ms", "1", OpType.APPEND));
        answers.see("append to a config", alter(orders, "cleanup.policy", "compact", OpType.APPEND));
        answers.see("subtract from a config", alter(orders, "cleanup.policy", "delete", OpType.SUBTRACT));
        answers.see(
                "set a config of an unknown topic",
                alter(new ConfigResource(ConfigResource.Type.TOPIC, "none"), "retention.ms", "1", OpType.SET));
        answers.see(
                "configs of an unknown topic",
                () -> describe(new ConfigResource(ConfigResource.Type.TOPIC, "none"))
                        .size());
        answers.see(
                "configs of an unknown broker",
                () -> describe(new ConfigResource(ConfigResource.Type.BROKER, "7"))
                        .size());
        answers.see("describe the configs of a topic", () -> {
            for (ConfigEntry entry : describe(orders)) {
                answers.put("topic config " + entry.name(), text(entry));
            }
            return "see topic config …";
        });
        answers.see("describe the configs of a broker", () -> {
            List<String> shown =
                    List.of("num.partitions", "auto.create.topics.enable", "log.retention.ms", "message.max.bytes");
            for (ConfigEntry entry : describe(new ConfigResource(ConfigResource.Type.BROKER, "1"))) {
                if (shown.contains(entry.name())) {
                    answers.put("broker config " + entry.name(), text(entry));
                }
            }
            return "see broker config …";
        });
        answers.see("delete a config", alter(orders, "cleanup.policy", "", OpType.DELETE));
    }

    private Collection<ConfigEntry> describe(ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .entries();
    }

    private static String text(ConfigEntry entry) {
        return entry.value() + ", " + entry.source() + (entry.isReadOnly() ? ", read-only" : "");
    }

    private Callable<?> alter(ConfigResource resource, String name, String value, OpType operation) {
        return () -> admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), operation))))
                .all()
                .get();
    }
}
