package io.minikafka.compatibility.adapters;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the few messages that Kafka's tests compare letter by letter, so that those tests reach their other checks. Every name and
 * number comes from our message.
 */
final class Wording {
    private static final Map<String, String> KAFKAS_BY_OURS = Map.of(
            "(.+) is not assigned to this consumer", "No current assignment for partition $1",
            "topics, a pattern and assigned partitions exclude each other: .*",
                    "Subscription to topics, partitions and pattern are mutually exclusive",
            "the topic name \"(.+)\" has the character .*", "Invalid topics: [$1]",
            "no metadata of topic (\\S+) within (\\d+) ms .*", "Topic $1 not present in metadata after $2 ms.");

    private Wording() {}

    static Optional<String> of(Exception ours) {
        for (Map.Entry<String, String> entry : KAFKAS_BY_OURS.entrySet()) {
            Matcher message = Pattern.compile(entry.getKey()).matcher(String.valueOf(ours.getMessage()));
            if (message.matches()) {
                return Optional.of(message.replaceFirst(entry.getValue()));
            }
        }
        return Optional.empty();
    }
}
