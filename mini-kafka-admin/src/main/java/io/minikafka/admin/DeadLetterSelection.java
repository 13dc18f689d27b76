package io.minikafka.admin;

import io.minikafka.common.api.LetterPlace;
import io.minikafka.common.api.SettleDeadLetters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Chooses among the pending dead letters of a queue. A dead letter must meet all conditions. Immutable. */
public final class DeadLetterSelection {
    /** All dead letters that are pending when the call begins. */
    public static final DeadLetterSelection ALL =
            new DeadLetterSelection(List.of(), Optional.empty(), Optional.empty(), OptionalLong.empty());

    private final List<LetterPlace> places;
    private final Optional<String> search;
    private final Optional<String> where;
    private final OptionalLong max;

    private DeadLetterSelection(
            List<LetterPlace> places, Optional<String> search, Optional<String> where, OptionalLong max) {
        this.places = places;
        this.search = search;
        this.where = where;
        this.max = max;
    }

    /** Adds a place in the dead-letter topic. Only the dead letters at such places are selected, and each must be pending. */
    public DeadLetterSelection at(int partition, long offset) {
        List<LetterPlace> more = new ArrayList<>(places);
        more.add(new LetterPlace(partition, offset));
        return new DeadLetterSelection(more, search, where, max);
    }

    /** Selects those whose key, value or headers contain this text, ignoring case. */
    public DeadLetterSelection containing(String text) {
        return new DeadLetterSelection(places, Optional.of(text), where, max);
    }

    /** Selects those that meet a condition of docs/guides/search.md, such as {@code value.total > 100}. */
    public DeadLetterSelection where(String condition) {
        return new DeadLetterSelection(places, search, Optional.of(condition), max);
    }

    /** Selects at most so many: the first ones by partition and offset. */
    public DeadLetterSelection atMost(long count) {
        return new DeadLetterSelection(places, search, where, OptionalLong.of(count));
    }

    Optional<SettleDeadLetters.Selection> toRequest() {
        Optional<List<LetterPlace>> named = places.isEmpty() ? Optional.empty() : Optional.of(places);
        return named.isEmpty() && search.isEmpty() && where.isEmpty() && max.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new SettleDeadLetters.Selection(named, search, where, false, false, Optional.empty(), max));
    }
}
