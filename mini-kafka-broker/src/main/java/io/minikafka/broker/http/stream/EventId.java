package io.minikafka.broker.http.stream;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The id of an event, such as {@code 0:41,1:-1@TOPIC_ID@TIME}. Among brokers it has only the offsets.
 *
 * @param offsets the last one that was sent of each partition; -1 for none
 * @param topicId of the topic that the offsets belong to
 * @param fromMs the time of {@code from}, because an age means a later time when the stream is resumed
 */
record EventId(Map<Integer, Long> offsets, Optional<String> topicId, Optional<Long> fromMs) {
    static final String HEADER = "Last-Event-ID";
    static final EventId NONE = new EventId(Map.of(), Optional.empty(), Optional.empty());

    static EventId parse(String id) {
        String[] parts = id.split("@", 3);
        Map<Integer, Long> offsets = new TreeMap<>();
        for (String pair : parts[0].split(",", -1)) {
            String[] numbers = pair.split(":", -1);
            if (numbers.length != 2) {
                throw StreamRequest.wrong(HEADER, id, "the id of an event of this stream");
            }
            offsets.put(
                    (int) StreamRequest.number(HEADER, numbers[0], 0, Integer.MAX_VALUE),
                    StreamRequest.number(HEADER, numbers[1], -1, Long.MAX_VALUE - 1));
        }
        return new EventId(
                offsets,
                Optional.ofNullable(parts.length > 1 ? parts[1] : null),
                Optional.ofNullable(
                        parts.length > 2 ? StreamRequest.number(HEADER, parts[2], 0, Long.MAX_VALUE) : null));
    }

    /** The text of an id that has these offsets instead. */
    String at(Map<Integer, Long> others) {
        return others.entrySet().stream()
                .map(last -> last.getKey() + ":" + last.getValue())
                .collect(Collectors.joining(",", "", suffix()));
    }

    /** What follows the offsets. */
    String suffix() {
        return topicId.map(id -> "@" + id + fromMs.map(ms -> "@" + ms).orElse(""))
                .orElse("");
    }
}
