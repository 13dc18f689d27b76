package io.minikafka.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.minikafka.doubles.RawClient;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/** What the brokers of a release have said about their data before they were killed. Later releases must say the same. */
final class Answers {
    /** Fields that describe the running brokers or the current time, and not the stored data. */
    private static final Pattern TRANSIENT = Pattern.compile(String.join(
            "|",
            "metadata .*/(brokers|clusterId|controllerId|leader|leaderEpoch|isr|offlineReplicas)",
            "describeGroups .*/(lag|lagMs|verdict|rebalances)",
            "describeQueues .*/(oldestMs|deadLettered|processed|recounted|state|members)",
            "describeTransactions .*/(state|producerEpoch|startMs|partitions)", // the open one times out
            "describeMirrors .*/(missing|warnings|obstacles|lastContactMs|offsetsCopiedMs|lag\\w+|lastRecordMs|offsets|groups|groupCount)",
            "read .*'bills'.*read_uncommitted.*/6/transaction", // the same
            "describeSubjects .*/idJumped\\w+"));

    private final Brokers brokers;
    private final ArrayNode answers = RawClient.JSON.createArrayNode();

    private Answers(Brokers brokers) {
        this.brokers = brokers;
    }

    /** Asks about all the {@link SampleData} of a release, and returns the questions with their answers. */
    static ArrayNode collect(Brokers brokers, int format) {
        Answers all = new Answers(brokers);
        all.askAboutTopics();
        for (String group : format >= 2
                ? List.of("billing", "shipping", "classic", "regex", "copying")
                : List.of("billing", "shipping")) {
            all.ask("offsetFetch", "{groupId:'" + group + "'}");
            all.ask("describeGroups", "{groups:['" + group + "']}");
        }
        if (format >= 2) {
            all.ask("describeQuotas", "{}");
            all.ask("describeTransactions", "{transactionalIds:['copier']}");
        }
        if (format >= 3) {
            all.ask("describeConfigs", "{broker:true}");
            all.ask("describeConfigs", "{groups:['mailers']}");
            all.ask("describeQueues", "{groups:['mailers']}");
            all.ask("listSchemas", "{deleted:true,withSchemas:true}");
            all.ask("describeSubjects", "{subject:'item'}");
            all.ask("describeMirrors", "{}");
            all.ask("offsetFetch", "{groupId:'welcome'}");
        }
        if (format >= 4) {
            all.ask("describeGroups", "{groups:['counting']}");
        }
        if (format >= 6) {
            all.ask("offsetFetch", "{groupId:'mailers.redrive',knowsSettled:true}");
        }
        if (format >= 8) {
            all.ask("describeSubjects", "{subject:'note'}");
        }
        return all.answers;
    }

    /** The same for what a broker describes only if it requires a login. */
    static ArrayNode collectSecurity(Brokers brokers) {
        Answers all = new Answers(brokers);
        all.ask("describeUsers", "{}");
        all.ask("describeAcls", "{}");
        return all.answers;
    }

    /** The losses that the first broker reports. */
    static ArrayNode collectLosses(Brokers brokers) {
        return RawClient.JSON
                .createArrayNode()
                .addAll(brokers.call("describeLogDirs", "{}").findValues("losses"));
    }

    private void askAboutTopics() {
        for (JsonNode topic : brokers.call("metadata", "{}").get("topics")) {
            String name = topic.get("name").asText();
            if (name.startsWith("__")) {
                continue;
            }
            ask("metadata", "{topics:['" + name + "']}");
            ask("describeConfigs", "{topics:['" + name + "']}");
            for (int partition = 0; partition < topic.get("partitions").size(); partition++) {
                for (String level : List.of("read_uncommitted", "read_committed")) {
                    JsonNode records = ask(
                            Brokers.READ,
                            "{topic:'%s',partition:%d,isolationLevel:'%s'}".formatted(name, partition, level));
                    if (records.findValue("base64") != null && name.equals("carts")) {
                        ask("decodeRecords", "{records:" + records + "}");
                    }
                }
            }
        }
    }

    private JsonNode ask(String method, String params) {
        JsonNode result = brokers.call(method, params);
        answers.addObject().put("method", method).put("params", params).set("result", result);
        return result;
    }

    /** Fails unless these brokers give all the answers. They may add fields. */
    static void assertSame(JsonNode answers, Brokers brokers) {
        assertThat(answers).isNotEmpty();
        Brokers.eventually().untilAsserted(() -> {
            List<String> differences = new ArrayList<>();
            for (JsonNode answer : answers) {
                String method = answer.get("method").asText();
                String params = answer.get("params").asText();
                compare(method + " " + params + " ", answer.get("result"), brokers.call(method, params), differences);
            }
            assertThat(differences).isEmpty();
        });
    }

    private static void compare(String path, JsonNode then, JsonNode now, List<String> differences) {
        if (TRANSIENT.matcher(path).matches()) {
            return;
        }
        if (path.matches("describeConfigs .*/(configs|broker)")) {
            compare(path + " that were set", stored(then), stored(now), differences);
        } else if (then.isObject()) {
            then.properties()
                    .forEach(field -> compare(
                            path + "/" + field.getKey(), field.getValue(), now.path(field.getKey()), differences));
        } else if (then.isArray() && now.isArray() && then.size() == now.size()) {
            for (int i = 0; i < then.size(); i++) {
                compare(path + "/" + i, then.get(i), now.get(i), differences);
            }
        } else if (!then.equals(now)) {
            differences.add(path + " was " + then + ", and is " + now);
        }
    }

    /** The configs that are part of the data, as sorted {@code name=value} texts. */
    private static JsonNode stored(JsonNode configs) {
        return RawClient.JSON.valueToTree(StreamSupport.stream(configs.spliterator(), false)
                .filter(config -> config.path("source").asText().matches("topic|group|dynamic.*"))
                .map(config ->
                        config.get("name").asText() + "=" + config.get("value").asText())
                .sorted()
                .toList());
    }
}
