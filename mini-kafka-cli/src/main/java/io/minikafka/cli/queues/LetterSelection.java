package io.minikafka.cli.queues;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.records.FilterOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose among the waiting dead letters of a queue. A dead letter must pass all of them. */
final class LetterSelection {
    @Option(
            names = "--at",
            paramLabel = "PLACE",
            description = "Selects the dead letter at this PARTITION:OFFSET of the dead-letter topic, such as 0:7. May "
                    + "be repeated, or be a comma-separated list.")
    private List<String> places = List.of();

    @Mixin
    private FilterOptions filter;

    @Option(
            names = {"-n", "--max"},
            paramLabel = "N",
            description = "Selects at most N dead letters: the first ones by partition and offset.")
    private Long max;

    boolean isGiven() {
        return !places.isEmpty() || filter.isGiven() || max != null;
    }

    /** An empty filter, as from a variable that is not set, would select all dead letters. */
    void check() {
        filter.requireNotEmpty();
        if (max != null && max < 1) {
            throw CliException.usage("--max is " + max, "allowed: 1 and above");
        }
    }

    FilterOptions filter() {
        return filter;
    }

    long max() {
        return max == null ? Long.MAX_VALUE : max;
    }

    /** What to print if nothing is selected. */
    String noneIn(DeadLetterTopic topic) {
        return topic.name() + " has no new dead letters of this queue" + (isGiven() ? " that match" : "");
    }

    /** Empty if the option is not given. */
    Set<LetterPlace> places(String topic) {
        Set<LetterPlace> all = new LinkedHashSet<>();
        for (String list : places) {
            for (String place : list.split(",", -1)) {
                all.add(LetterPlace.parse(place, topic));
            }
        }
        return all;
    }
}
