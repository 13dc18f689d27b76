package io.minikafka.it.durability;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A request. Its parameters are lenient JSON, in which {@code $name} stands for the latest field of that name in any response.
 *
 * @param name of a JSON-RPC method, or of one of Kafka's APIs
 * @param version of Kafka's API, or {@link #JSON_RPC}
 * @param awaited the request is repeated until its response has this text
 */
record Call(String name, int version, String params, String awaited) {
    private static final int JSON_RPC = -1;

    /** A list with partition 0, whose element may have a list of its own. */
    private static final Pattern PARTITIONS =
            Pattern.compile("(partitions|partitionData|partitionIndexes):\\[(0|\\{(?:[^\\[\\]]|\\[[^\\]]*])*})]");

    static Call rpc(String method, String params) {
        return new Call(method, JSON_RPC, params, "");
    }

    /** The parameters are the fields of Kafka's own class for the request. */
    static Call kafka(String api, int version, String params) {
        return new Call(api, version, params, "");
    }

    Call until(String text) {
        return new Call(name, version, params, text);
    }

    /** The same request for so many partitions in place of one. Not for workers, which acknowledge only what they have received, or for a marker. */
    Call forPartitions(int count) {
        if (count == 1 || name.matches("receive|acknowledge|ShareFetch|ShareAcknowledge|WriteTxnMarkers")) {
            return this;
        }
        String wide = PARTITIONS
                .matcher(params)
                .replaceAll(list -> Matcher.quoteReplacement(IntStream.range(0, count)
                        .mapToObj(partition -> element(list.group(2), partition))
                        .collect(Collectors.joining(",", list.group(1) + ":[", "]"))));
        return new Call(
                name,
                version,
                wide.replace("numPartitions:1", "numPartitions:" + count)
                        .replaceAll("(partitions|count):2\\b", "$1:" + 2 * count),
                awaited);
    }

    private String element(String first, int partition) {
        if (first.equals("0")) {
            return Integer.toString(partition);
        } else if (!isKafka()) {
            return first.replace("partition:0", "partition:" + partition);
        }
        String rest = first.substring(1).replaceFirst("partitionIndex:0,?", "");
        return (name.equals("Produce") ? "{index:" : "{partitionIndex:")
                + partition
                + (rest.equals("}") ? "" : ",")
                + rest;
    }

    boolean isKafka() {
        return version != JSON_RPC;
    }
}
