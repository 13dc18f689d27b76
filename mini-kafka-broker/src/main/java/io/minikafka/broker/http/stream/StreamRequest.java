package io.minikafka.broker.http.stream;

import io.minikafka.broker.filter.RecordFilter;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.filter.Search;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parameters of a record stream.
 *
 * @param partitions empty for all partitions
 * @param until where each partition ends; empty for its current end
 * @param follow whether to wait for new records
 * @param isolation whether records of open and aborted transactions are left out
 * @param filter text that the key, the value or a header must contain; empty for all records
 * @param search what else they must match, decoded
 * @param skipsUntestable whether the search passes a record that it cannot test, or fails
 * @param decode whether keys and values with a schema are also sent as JSON
 * @param limit most records to send
 * @param forwardedFor the address of the client if another broker of the cluster asks, for partitions that this one leads
 * @param seen the id of the last event that the client has received, if it reconnects
 */
record StreamRequest(
        String topic,
        Optional<List<Integer>> partitions,
        StreamStart from,
        Optional<StreamStart> until,
        boolean follow,
        IsolationLevel isolation,
        Optional<String> filter,
        Optional<RecordFilter> search,
        boolean skipsUntestable,
        boolean decode,
        long limit,
        Optional<String> forwardedFor,
        EventId seen) {

    private static final Set<String> PARAMETERS = new TreeSet<>(Set.of(
            "partition",
            "from",
            "until",
            "follow",
            "isolation",
            "filter",
            "search",
            "where",
            "matchCase",
            "skipUntestable",
            "decode",
            "limit"));

    /** A header of requests that were forwarded, and are not forwarded again. */
    static final String FORWARDED = "Mini-Kafka-Forwarded";

    /** The previous release forwards {@code skipUntestable} in this header. */
    private static final String SKIPS_UNTESTABLE = "Mini-Kafka-Skip-Untestable";

    /** @throws HttpRefusal that names the parameter, its value and what is allowed */
    static StreamRequest of(HttpCall call) {
        Map<String, String> query = single(call.query());
        EventId seen = call.header(EventId.HEADER).map(EventId::parse).orElse(EventId.NONE);
        StreamStart from = StreamStart.parse("from", query.getOrDefault("from", "latest"));
        return new StreamRequest(
                call.variable(),
                Optional.ofNullable(query.get("partition")).map(StreamRequest::partitions),
                from.timeMs()
                        .flatMap(now -> seen.fromMs())
                        .map(StreamStart::ofTime)
                        .orElse(from),
                Optional.ofNullable(query.get("until")).map(text -> StreamStart.parse("until", text)),
                bool(query, "follow", "true"),
                isolation(query.getOrDefault("isolation", IsolationLevel.READ_COMMITTED.toString())),
                Optional.ofNullable(query.get("filter")).filter(text -> !text.isEmpty()),
                search(query),
                bool(query, "skipUntestable", call.header(SKIPS_UNTESTABLE).orElse("false")),
                bool(query, "decode", "false"),
                Optional.ofNullable(query.get("limit"))
                        .map(text -> number("limit", text, 1, Long.MAX_VALUE))
                        .orElse(Long.MAX_VALUE),
                call.header(FORWARDED),
                seen);
    }

    private static Optional<RecordFilter> search(Map<String, String> query) {
        String text = query.getOrDefault("search", "");
        String condition = query.getOrDefault("where", "");
        boolean matchCase = bool(query, "matchCase", "false");
        try {
            return text.isEmpty() && condition.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new RecordFilter(new Search(text, condition, matchCase)));
        } catch (BrokerException e) {
            throw HttpRefusal.badRequest(e);
        }
    }

    /** Whether records may be left out. */
    boolean isSearch() {
        return filter.isPresent() || search.isPresent();
    }

    /** Whether a timestamp is within the times of {@code from} and {@code until}. A partition may have them in any order. */
    boolean includes(long timestampMs) {
        return (from.kind() != StreamStart.Kind.TIME || timestampMs >= from.number())
                && (until.isEmpty()
                        || until.get().kind() != StreamStart.Kind.TIME
                        || timestampMs < until.get().number());
    }

    /** Whether the stream ends without waiting for new records. */
    boolean readsToEnd() {
        return !follow
                || until.filter(end -> end.kind() != StreamStart.Kind.OFFSET).isPresent();
    }

    /** Whether the stream also sends the partitions that are added while it runs. */
    boolean followsTopic() {
        return follow && until.isEmpty() && partitions.isEmpty();
    }

    /** One number, or several with commas between them. */
    private static List<Integer> partitions(String text) {
        return Stream.of(text.split(",", -1))
                .map(number -> (int) number("partition", number, 0, Integer.MAX_VALUE))
                .distinct()
                .toList();
    }

    private static Map<String, String> single(Map<String, List<String>> query) {
        Map<String, String> values = new HashMap<>();
        query.forEach((name, all) -> {
            if (!PARAMETERS.contains(name)) {
                throw HttpRefusal.badRequest("there is no parameter \"" + HttpRefusal.shortened(name) + "\"; allowed: "
                        + String.join(", ", PARAMETERS));
            }
            if (all.size() > 1) {
                throw HttpRefusal.badRequest(
                        "the parameter " + name + " comes " + all.size() + " times; allowed: once");
            }
            values.put(name, all.get(0));
        });
        return values;
    }

    static long number(String parameter, String text, long min, long max) {
        try {
            long value = Long.parseLong(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw wrong(parameter, text, "an integer from " + min + " to " + max);
    }

    private static boolean bool(Map<String, String> query, String parameter, String absent) {
        String text = query.getOrDefault(parameter, absent);
        if (!text.equals("true") && !text.equals("false")) {
            throw wrong(parameter, text, "true or false");
        }
        return text.equals("true");
    }

    private static IsolationLevel isolation(String text) {
        return Stream.of(IsolationLevel.values())
                .filter(level -> level.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> wrong("isolation", text, "read_uncommitted or read_committed"));
    }

    static HttpRefusal wrong(CharSequence parameter, String text, String allowed) {
        return HttpRefusal.badRequest(parameter + " is \"" + HttpRefusal.shortened(text) + "\"; allowed: " + allowed);
    }
}
