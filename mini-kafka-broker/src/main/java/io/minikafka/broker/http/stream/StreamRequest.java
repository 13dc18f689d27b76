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
 * @param decode whether keys and values with a schema are also sent as JSON
 * @param limit most records to send
 * @param forwardedFor the address of the client if another broker of the cluster asks, for partitions that this one leads
 * @param seen the last offset that the client has received of each partition, if it reconnects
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
        boolean decode,
        long limit,
        Optional<String> forwardedFor,
        Map<Integer, Long> seen) {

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
            "decode",
            "limit"));

    /** A header of requests that were forwarded, and are not forwarded again. */
    static final String FORWARDED = "Mini-Kafka-Forwarded";

    static final String LAST_EVENT_ID = "Last-Event-ID";

    /** @throws HttpRefusal that names the parameter, its value and what is allowed */
    static StreamRequest of(HttpCall call) {
        Map<String, String> query = single(call.query());
        return new StreamRequest(
                call.variable(),
                Optional.ofNullable(query.get("partition")).map(StreamRequest::partitions),
                StreamStart.parse("from", query.getOrDefault("from", "latest")),
                Optional.ofNullable(query.get("until")).map(text -> StreamStart.parse("until", text)),
                bool("follow", query.getOrDefault("follow", "true")),
                isolation(query.getOrDefault("isolation", IsolationLevel.READ_UNCOMMITTED.toString())),
                Optional.ofNullable(query.get("filter")).filter(text -> !text.isEmpty()),
                search(query),
                bool("decode", query.getOrDefault("decode", "false")),
                Optional.ofNullable(query.get("limit"))
                        .map(text -> number("limit", text, 1, Long.MAX_VALUE))
                        .orElse(Long.MAX_VALUE),
                call.header(FORWARDED),
                call.header(LAST_EVENT_ID).map(StreamRequest::seen).orElse(Map.of()));
    }

    private static Optional<RecordFilter> search(Map<String, String> query) {
        String text = query.getOrDefault("search", "");
        String condition = query.getOrDefault("where", "");
        boolean matchCase = bool("matchCase", query.getOrDefault("matchCase", "false"));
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

    /** Whether an offset has to be found by its time. */
    boolean searchesByTime() {
        return from.kind() == StreamStart.Kind.TIME
                || until.filter(end -> end.kind() == StreamStart.Kind.TIME).isPresent();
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

    private static long number(String parameter, String text, long min, long max) {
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

    private static boolean bool(String parameter, String text) {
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

    /** Parses an id of {@link StreamEvents#id}. */
    static Map<Integer, Long> seen(String id) {
        Map<Integer, Long> offsets = new HashMap<>();
        for (String pair : id.split(",", -1)) {
            String[] parts = pair.split(":", -1);
            if (parts.length != 2) {
                throw wrong(LAST_EVENT_ID, id, "the id of an event of this stream");
            }
            offsets.put(
                    (int) number(LAST_EVENT_ID, parts[0], 0, Integer.MAX_VALUE),
                    number(LAST_EVENT_ID, parts[1], -1, Long.MAX_VALUE - 1));
        }
        return offsets;
    }

    static HttpRefusal wrong(CharSequence parameter, String text, String allowed) {
        return HttpRefusal.badRequest(parameter + " is \"" + HttpRefusal.shortened(text) + "\"; allowed: " + allowed);
    }
}
