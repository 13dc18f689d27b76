package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.api.DeleteRecords;
import java.util.List;
import java.util.stream.Stream;

/** Tells what a change would delete, as the broker says in {@code checkLoss}. */
public record LossWarnings(Session session, Streams streams) {
    private static final int MAX_SHOWN = 20;

    /** A check that fails is a warning too. */
    public List<String> of(CheckLoss.Request change) {
        return of(change, 0, false);
    }

    /**
     * Names the affected groups, for a command that has shown the numbers of records.
     *
     * @param isOpen whether the user can still act before the change
     */
    public void printGroups(List<String> deletedTopics, List<DeleteRecords.Partition> cuts, boolean isOpen) {
        print(of(new CheckLoss.Request(List.of(), List.of(), List.of(), deletedTopics, cuts, List.of()), 1, isOpen));
    }

    public void print(List<String> warnings) {
        if (streams.out().isTerminal()) { // elsewhere, a failing output must not prevent the change
            streams.out().flush();
        }
        warnings.stream().limit(MAX_SHOWN).forEach(streams::warn);
        if (warnings.size() > MAX_SHOWN) {
            streams.warn(Amount.count(warnings.size() - MAX_SHOWN) + " more of this kind");
        }
    }

    /** Waits while the broker is busy with the checks of others. */
    public List<CheckLoss.Loss> check(CheckLoss.Request change) {
        return session.retrying(() -> session.call(change)).losses;
    }

    private List<String> of(CheckLoss.Request change, int skippedEffects, boolean withCautions) {
        try {
            List<CheckLoss.Loss> losses = check(change);
            Stream<String> effects = losses.stream()
                    .flatMap(loss -> about(loss, loss.effects.stream().skip(skippedEffects)));
            Stream<String> cautions = losses.stream().flatMap(loss -> about(loss, loss.caution.stream()));
            return (withCautions ? Stream.concat(effects, cautions) : effects).toList();
        } catch (CliException e) {
            return List.of("not checked for deleted records: " + e.getMessage());
        }
    }

    private static Stream<String> about(CheckLoss.Loss loss, Stream<String> sentences) {
        return sentences.map(sentence -> loss.type + " " + loss.name + ": " + sentence);
    }
}
