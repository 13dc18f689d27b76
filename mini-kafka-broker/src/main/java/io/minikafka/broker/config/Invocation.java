package io.minikafka.broker.config;

import java.util.List;
import java.util.Map;

/**
 * How the broker's program was called. A broker inside another program has {@link #NONE}.
 *
 * @param fileArguments the words that name its settings files, with absolute paths
 * @param places for each name that was given, its variable, its option or its line of a file
 * @param directoryWarnings what may be wrong with the directories in which it stores, each with a remedy
 */
public record Invocation(
        List<String> fileArguments, Map<String, String> places, List<String> directoryWarnings, boolean isInImage) {
    static final Invocation NONE = new Invocation(List.of(), Map.of(), List.of(), false);
}
