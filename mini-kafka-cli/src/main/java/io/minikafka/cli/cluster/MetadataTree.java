package io.minikafka.cli.cluster;

import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The metadata of a cluster as paths with JSON, much as Kafka once had it in ZooKeeper: {@code /controller}, {@code
 * /brokers/topics/orders/partitions/0}.
 */
final class MetadataTree {
    private static final String ROOT = "/";

    private final Map<String, String> values = new TreeMap<>();

    /** @param controller the broker id of the controller; negative if there is none */
    MetadataTree(JsonObject image, String clusterId, int controller) {
        values.put("/cluster/id", "{\"id\":\"" + clusterId + "\"}");
        if (controller >= 0) {
            values.put("/controller", "{\"brokerid\":" + controller + "}");
        }
        for (JsonObject broker : image.listOrEmpty("brokers", each -> each)) {
            values.put("/brokers/ids/" + broker.int32("id"), Json.text(broker));
        }
        for (JsonObject mirror : image.listOrEmpty("mirrors", each -> each)) {
            values.put("/mirrors/" + mirror.string("name"), Json.text(mirror));
        }
        for (JsonObject topic : image.list("topics", each -> each)) {
            String path = "/brokers/topics/" + topic.string("name");
            JsonObject shown = JsonObject.EMPTY
                    .with("topicId", topic.string("topicId"))
                    .with("partitions", topic.int64("partitions"))
                    .with("replicationFactor", topic.int64("replicationFactor"))
                    .with("configs", topic.object("configs"));
            values.put(path, Json.text(topic.has("mirror") ? shown.with("mirror", topic.object("mirror")) : shown));
            List<JsonObject> partitions = topic.listOrEmpty("replicas", each -> each);
            for (int i = 0; i < partitions.size(); i++) {
                values.put(path + "/partitions/" + i, Json.text(partitions.get(i)));
            }
        }
        values.put("/version", Long.toString(image.int64("version", 0, Long.MAX_VALUE, 0)));
    }

    /** The path without a slash at its end. */
    static String normal(String path) {
        String whole = path.startsWith(ROOT) ? path : ROOT + path;
        return whole.length() > 1 && whole.endsWith(ROOT) ? whole.substring(0, whole.length() - 1) : whole;
    }

    /** The names directly below a path; empty if there are none. */
    Set<String> children(String path) {
        String prefix = path.equals(ROOT) ? ROOT : path + ROOT;
        return values.keySet().stream()
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()).split(ROOT, 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Optional<String> value(String path) {
        return Optional.ofNullable(values.get(path));
    }

    /** What has another value below a path than in an earlier tree, with the new value, or with null if it is gone. */
    Map<String, String> changedSince(MetadataTree earlier, String path) {
        Map<String, String> changed = new LinkedHashMap<>();
        TreeSet<String> all = new TreeSet<>(values.keySet());
        all.addAll(earlier.values.keySet());
        for (String each : all) {
            boolean isBelow = path.equals(ROOT) || each.equals(path) || each.startsWith(path + ROOT);
            if (isBelow && !value(each).equals(earlier.value(each))) {
                changed.put(each, values.get(each));
            }
        }
        return changed;
    }
}
