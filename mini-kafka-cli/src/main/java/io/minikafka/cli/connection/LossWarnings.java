package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.Calls;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.loss.LossCheck;
import io.minikafka.common.loss.Losses;
import java.util.List;

/** Tells what a change would delete. It runs the rules of {@code checkLoss} itself, so it works with brokers that lack that method. */
public record LossWarnings(Session session, Streams streams) implements Calls {
    private static final int MAX_SHOWN = 20;

    @Override
    public <R extends ApiMessage> R call(ApiRequest<R> request) {
        try {
            return session.call(request);
        } catch (CliException e) {
            throw e.getCause() instanceof BrokerException refusal
                    ? refusal
                    : new BrokerException(ErrorCode.NETWORK_EXCEPTION, e.getMessage(), e);
        }
    }

    /** A check that fails prevents no change, but is a warning. */
    public List<String> of(CheckLoss.Request change) {
        return of(change, 0);
    }

    /** Names the affected groups, for a command that has shown the numbers of records. */
    public void printGroups(List<String> deletedTopics, List<DeleteRecords.Partition> cuts) {
        print(of(new CheckLoss.Request(List.of(), List.of(), List.of(), deletedTopics, cuts, List.of()), 1));
    }

    public void print(List<String> warnings) {
        if (streams.out().isTerminal()) { // elsewhere, a failing output must not prevent the change
            streams.out().flush();
        }
        warnings.stream().limit(MAX_SHOWN).forEach(text -> streams.err().println(SafeText.of("warning: " + text)));
        if (warnings.size() > MAX_SHOWN) {
            streams.err().println("warning: " + Amount.count(warnings.size() - MAX_SHOWN) + " more of this kind");
        }
    }

    private List<String> of(CheckLoss.Request change, int skippedEffects) {
        try {
            Losses losses = new Losses(this, System.currentTimeMillis(), queue -> queue);
            return new LossCheck(this, losses)
                    .check(change).losses.stream()
                            .flatMap(loss -> loss.effects.stream()
                                    .skip(skippedEffects)
                                    .map(effect -> loss.type + " " + loss.name + ": " + effect))
                            .toList();
        } catch (BrokerException e) {
            return List.of("not checked for deleted records: " + e.getMessage());
        }
    }
}
