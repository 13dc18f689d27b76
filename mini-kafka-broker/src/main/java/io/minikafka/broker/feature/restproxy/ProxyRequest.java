package io.minikafka.broker.feature.restproxy;

import io.minikafka.broker.http.HttpRefusal;
import io.netty.handler.codec.http.HttpMethod;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The head of a request to the REST Proxy API.
 *
 * @param parameters the names in the query
 * @param accept the values of the header {@code Accept}, with commas between them; empty if there is none
 */
record ProxyRequest(
        HttpMethod method,
        String path,
        Set<String> parameters,
        String contentType,
        String contentEncoding,
        String accept) {
    private static final Pattern TOPICS = Pattern.compile("/topics(/(?<topic>[^/]+)"
            + "(?<partitions>/partitions(/(?<partition>[0-9]{1,9})(?<offsets>/offsets)?)?)?)?/?");

    /** A response is JSON, whichever of its names the client uses. */
    private static final Pattern JSON_RANGE = Pattern.compile(
            "(\\*/\\*|application/(\\*|json|vnd\\.kafka((\\.[a-z]+)?\\.v2)?\\+json))\\s*(;.*)?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern ZERO_QUALITY = Pattern.compile(";\\s*[qQ]=0(\\.0*)?\\s*(;|$)");

    /**
     * Returns the call with which the request begins.
     *
     * @param random chooses the partition of records without a key
     * @throws HttpRefusal for whatever is wrong with the head
     */
    public Step.Call<?> firstStep(int random) {
        Matcher parts = TOPICS.matcher(path);
        if (!parts.matches()) {
            throw notServed();
        }
        boolean onlyReads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
        if (!onlyReads && !parameters.isEmpty()) {
            String name = parameters.iterator().next();
            throw HttpRefusal.badRequest(
                    "the query has the parameter \"" + HttpRefusal.shortened(name) + "\"; allowed: none");
        }
        requireAcceptsJson();
        String topic = parts.group("topic");
        OptionalInt partition = parts.group("partition") == null
                ? OptionalInt.empty()
                : OptionalInt.of(Integer.parseInt(parts.group("partition")));
        boolean isOffsets = parts.group("offsets") != null;
        boolean isPartitionList = parts.group("partitions") != null && partition.isEmpty();
        boolean takesRecords = topic != null && !isOffsets && !isPartitionList;
        if (takesRecords && method.equals(HttpMethod.POST)) {
            return new ProduceSteps(topic, partition, EmbeddedFormat.of(contentType, contentEncoding), random).first();
        }
        if (!onlyReads) {
            throw HttpRefusal.wrongMethod(method, path, takesRecords ? "GET, HEAD, POST" : "GET, HEAD");
        }
        if (topic == null) {
            return TopicSteps.names();
        }
        if (partition.isEmpty()) {
            return isPartitionList ? TopicSteps.partitions(topic) : TopicSteps.topic(topic);
        }
        return isOffsets
                ? TopicSteps.offsets(topic, partition.getAsInt())
                : TopicSteps.partition(topic, partition.getAsInt());
    }

    private void requireAcceptsJson() {
        boolean acceptsJson = Stream.of(accept.split(",", -1))
                .map(String::strip)
                .anyMatch(range -> JSON_RANGE.matcher(range).matches()
                        && !ZERO_QUALITY.matcher(range).find());
        if (!acceptsJson && !accept.isBlank()) {
            throw HttpRefusal.ofCode(
                    406,
                    "Accept is \"" + HttpRefusal.shortened(accept)
                            + "\"; allowed: application/vnd.kafka.v2+json, application/json");
        }
    }

    private HttpRefusal notServed() {
        String advice;
        if (path.startsWith("/consumers")) {
            advice = "this broker has no consumer instances; read with GET /topics/{topic}/stream, with"
                    + " POST /queues/{group}/receive, or with a Kafka client";
        } else if (path.startsWith("/brokers")) {
            advice = "the method metadata of POST /rpc lists the brokers";
        } else if (path.startsWith("/v3")) {
            advice = "this broker has only version 2 of the REST Proxy API; write with POST /topics/{topic}, and"
                    + " administer with POST /rpc";
        } else {
            advice = "allowed: /topics, /topics/{topic}, …/partitions, …/partitions/{number} and"
                    + " …/partitions/{number}/offsets; read records with GET /topics/{topic}/stream";
        }
        return HttpRefusal.ofCode(404, "there is nothing at " + HttpRefusal.shortened(path) + "; " + advice);
    }
}
