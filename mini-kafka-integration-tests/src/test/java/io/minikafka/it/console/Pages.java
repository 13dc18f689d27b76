package io.minikafka.it.console;

import java.util.List;
import java.util.Map;

/** The pages of the console, for tests that visit all of them. */
final class Pages {
    private Pages() {}

    /** @param shown what is there when the page has its data */
    record Page(String address, String shown) {}

    /** Creates the queue and the subject that {@link #of} visits. */
    static void prepare(Rpc rpc) {
        rpc.call("createQueue", "{'groupId':'mailers','topic':'mails'}");
        rpc.call(
                "registerSchema", Map.of("subject", "mails-value", "schema", "{\"type\":\"array\",\"items\":\"int\"}"));
    }

    /** Those of a prepared broker with this topic and this group. */
    static List<Page> of(String topic, String group) {
        return List.of(
                new Page("overview", "main tbody tr"),
                new Page("flow", ".flow-node"),
                new Page("topics", "#topics tbody tr"),
                new Page("topics/" + topic, "tr[data-record]"),
                new Page("topics/" + topic + "/partitions", "main tbody tr"),
                new Page("topics/" + topic + "/groups", "main tbody tr"),
                new Page("topics/" + topic + "/schemas", "main :is(tbody tr, .rest .note:not(:empty))"),
                new Page("topics/" + topic + "/settings", "main tbody tr"),
                new Page("topics/" + topic + "/flow", ".flow-node"),
                new Page("groups", "main tbody tr"),
                new Page("groups/" + group, "main tbody tr"),
                new Page("queues", "main :is(tbody tr, .rest .note:not(:empty))"),
                new Page("schemas", "main :is(tbody tr, .rest .note:not(:empty))"),
                new Page("transactions", "main :is(tbody tr, .rest .note:not(:empty))"),
                new Page("mirrors", "main :is(tbody tr, .rest .note:not(:empty))"),
                new Page("queues/mailers", "#partitions tbody tr"),
                new Page("schemas/mails-value", "#schema pre"),
                new Page("access", "#users"),
                new Page("broker", "#threads tbody tr"));
    }
}
