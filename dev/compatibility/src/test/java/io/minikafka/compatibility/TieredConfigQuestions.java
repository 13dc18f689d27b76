package io.minikafka.compatibility;

import static org.awaitility.Awaitility.await;

import io.minikafka.it.compatibility.KafkaClients;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.AlterConfigsRequest;

/** Which configs of tiered storage are accepted. Changes are separated by spaces: NAME=VALUE sets, and NAME unsets. */
final class TieredConfigQuestions {
    private static final String TIERED = "remote.storage.enable=true";
    private static final List<String> CONFIGS = List.of(
            "cleanup.policy=compact",
            "cleanup.policy=delete,compact",
            "cleanup.policy=",
            "cleanup.policy= local.retention.ms=-1",
            "local.retention.ms=-3",
            "local.retention.ms=-1",
            "local.retention.ms=0",
            "local.retention.ms=-1 retention.ms=-1",
            "local.retention.ms=5 retention.ms=5",
            "local.retention.ms=6 retention.ms=5",
            "local.retention.bytes=-3",
            "local.retention.bytes=-1 retention.bytes=5",
            "local.retention.bytes=6 retention.bytes=5",
            "local.retention.bytes=6 retention.bytes=-5",
            "remote.log.copy.disable=true",
            "remote.log.copy.disable=true local.retention.ms=5",
            "remote.log.copy.disable=true local.retention.bytes=5",
            "remote.log.copy.disable=true local.retention.ms=5 retention.ms=5");
    private static final List<String> TURNING_OFF = List.of(
            "remote.storage.enable",
            "remote.storage.enable=false",
            "remote.storage.enable=false remote.log.copy.disable=true",
            "remote.storage.enable remote.log.delete.on.disable=true",
            "remote.storage.enable=false remote.log.delete.on.disable=true cleanup.policy=compact");
    private static final List<String> DEFAULTS = List.of(
            "log.local.retention.ms=5",
            "log.local.retention.ms=-1",
            "log.local.retention.ms=6 log.retention.ms=5",
            "log.local.retention.bytes=6 log.retention.bytes=5",
            "log.cleanup.policy=compact",
            "remote.log.storage.system.enable=false");

    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;

    TieredConfigQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() throws Exception {
        ConfigResource tiered = create(TIERED);
        ConfigResource plain = create("remote.storage.enable=false");
        for (String changes : DEFAULTS) {
            validate("the broker", new ConfigResource(ConfigResource.Type.BROKER, "1"), changes);
        }
        for (String configs : CONFIGS) {
            answers.see(
                    "create a tiered topic with " + configs,
                    () -> create(TIERED + " " + configs).type());
            validate("a tiered topic", tiered, configs);
            validate("another topic", plain, configs);
            validate("another topic", plain, TIERED + " " + configs);
        }
        TURNING_OFF.forEach(changes -> validate("a tiered topic", tiered, changes));
        for (String name : List.of("preallocate", "remote.log.delete.on.disable")) {
            var config = new AlterConfigsRequest.Config(List.of(new AlterConfigsRequest.ConfigEntry(name, "true")));
            var request = new AlterConfigsRequest.Builder(Map.of(tiered, config), false).build();
            answers.see(
                    "replace all configs with " + name,
                    () -> new WireQuestions(clients, answers).send(request).errorCounts());
        }
    }

    private ConfigResource create(String configs) throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, clients.topic("configs", 1, configs.split(" ", -1)));
        await().ignoreExceptions()
                .until(() -> admin.describeConfigs(List.of(topic)).all().get().containsKey(topic));
        return topic;
    }

    private void validate(String what, ConfigResource resource, String changes) {
        answers.see(
                "alter " + what + " with " + changes,
                () -> admin.incrementalAlterConfigs(
                                Map.of(resource, operations(changes)), new AlterConfigsOptions().validateOnly(true))
                        .all()
                        .thenApply(done -> "accepted")
                        .get());
    }

    static void alterTopic(Admin admin, String topic, String changes) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), operations(changes)))
                .all()
                .get();
    }

    private static List<AlterConfigOp> operations(String changes) {
        return Stream.of(changes.split(" ", -1))
                .map(change -> change.split("=", 2))
                .map(sides -> sides.length == 2
                        ? new AlterConfigOp(new ConfigEntry(sides[0], sides[1]), OpType.SET)
                        : new AlterConfigOp(new ConfigEntry(sides[0], ""), OpType.DELETE))
                .toList();
    }
}
