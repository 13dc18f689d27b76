package io.minikafka.cli.queues;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.records.FilterOptions;
import io.minikafka.cli.terminal.OptionValue;
import io.minikafka.common.api.LetterPlace;
import io.minikafka.common.api.SettleDeadLetters;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose among the waiting dead letters of a queue. A dead letter must pass all of them. */
final class LetterSelection {
    private static final Pattern PLACE = Pattern.compile("(?:(.+)-)?([0-9]{1,9}):([0-9]{1,18})");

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
        filter.requireExact();
        OptionValue.requireAtLeast("--max", max, 1);
    }

    boolean hasPlaces() {
        return !places.isEmpty();
    }

    boolean hasMax() {
        return max != null;
    }

    /** What to print if nothing is selected. */
    String noneIn(String topic) {
        return topic + " has no new dead letters of this queue" + (isGiven() ? " that match" : "");
    }

    /** Empty if no option is given. */
    Optional<SettleDeadLetters.Selection> toRequest(String topic) {
        Map<String, String> search = new HashMap<>();
        filter.addTo(search);
        List<LetterPlace> named = places.stream()
                .flatMap(list -> Arrays.stream(list.split(",", -1)))
                .map(place -> parse(place, topic))
                .toList();
        return Optional.of(new SettleDeadLetters.Selection(
                        Optional.of(named).filter(some -> !some.isEmpty()),
                        Optional.ofNullable(search.get("fetch.search")),
                        Optional.ofNullable(search.get("fetch.where")),
                        search.containsKey("fetch.match.case"),
                        filter.skipsUntestable(),
                        filter.exactText(),
                        max == null ? OptionalLong.empty() : OptionalLong.of(max)))
                .filter(some -> isGiven());
    }

    /** Reads {@code 0:7}, and also {@code dlq.jobs-0:7}, which {@code consume --positions} prints. */
    private static LetterPlace parse(String text, String topic) {
        Matcher parts = PLACE.matcher(text.strip());
        if (!parts.matches() || (parts.group(1) != null && !parts.group(1).equals(topic))) {
            throw CliException.usage(
                    "--at is '" + text + "'",
                    "allowed: PARTITION:OFFSET in " + topic
                            + ", such as 0:7; mini-kafka queues dead-letters shows the places");
        }
        return new LetterPlace(Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3)));
    }
}
