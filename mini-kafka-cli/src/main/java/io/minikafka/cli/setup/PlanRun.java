package io.minikafka.cli.setup;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Shows the changes of a plan, asks for consent, and applies them. Each failure says how many were applied. */
final class PlanRun {
    private final Streams streams;
    private final CommonOptions common;
    private final Confirmation consent;
    private final String clusterId;
    private final List<Change> changes;
    private int applied;
    private boolean mayBeMore; // a request that has failed may have had an effect

    PlanRun(Streams streams, CommonOptions common, Confirmation consent, String clusterId, List<Change> changes) {
        this.streams = streams;
        this.common = common;
        this.consent = consent;
        this.clusterId = clusterId;
        this.changes = changes;
    }

    /** Returns the exit status. */
    int run() {
        if (changes.isEmpty()) {
            say("no differences");
            return ExitCode.OK;
        }
        nameCluster();
        changes.forEach(change -> change.lines().forEach(this::say));
        if (consent.isDryRun()) {
            changes.forEach(this::printJson);
            say(Amount.count(changes.size(), "difference") + "; nothing was changed");
            return ExitCode.DRIFT;
        }
        confirm();
        streams.interrupts().explain("interrupted before all changes were applied", "another run applies the rest");
        streams.interrupts().defer();
        applyAll();
        say(Amount.count(changes.size(), "change") + " applied");
        return ExitCode.OK;
    }

    /** Scripts may compare standard output with an earlier plan. In JSON, each change names the cluster. */
    private void nameCluster() {
        if (streams.out().isTerminal()) {
            say(cluster());
        } else if (!common.json()) {
            streams.err().println(cluster());
        }
    }

    private String cluster() {
        String context = common.context().name();
        return SafeText.of("cluster " + clusterId + " at " + common.bootstrap()
                + (context.isEmpty() ? "" : " (context " + context + ")"));
    }

    private void confirm() {
        List<Change> risky = changes.stream().filter(Change::needsConfirmation).toList();
        if (risky.isEmpty()) {
            return;
        }
        if (common.json() || (streams.terminals().in() && !streams.out().isTerminal())) {
            risky.forEach(change -> change.lines().forEach(streams.err()::println));
        }
        consent.ask(streams, question());
    }

    private String question() {
        List<String> risks = new ArrayList<>();
        for (Change.Risk risk : Change.Risk.values()) {
            long count = changes.stream()
                    .filter(change -> change.risks().contains(risk))
                    .count();
            if (count > 0) {
                risks.add(Amount.count(count) + " " + risk.text);
            }
        }
        return "Apply " + Amount.count(changes.size(), "change") + " to " + cluster() + ", of which "
                + String.join(" and ", risks) + "?";
    }

    /** After a failure or an interrupt, it goes on only with the changes that a batch has sent already, so that they are counted. */
    private void applyAll() {
        CliException first = null;
        for (Change change : changes) {
            boolean isSent = change.requests() instanceof Batches.Element element && element.isSent();
            try {
                if (isSent || (first == null && !streams.interrupts().happened())) {
                    apply(change);
                }
            } catch (CliException e) {
                first = first == null ? e : first;
                if (e.exitCode() == ExitCode.UNREACHABLE) {
                    break; // each further request would wait as long
                }
            }
        }
        if (first != null) {
            throw new CliException(first.exitCode(), first.getMessage(), progress(), first.getCause());
        }
        if (applied < changes.size()) {
            throw Interrupts.stopped("interrupted", progress());
        }
    }

    private void apply(Change change) {
        try {
            change.requests().run();
        } catch (CliException e) {
            mayBeMore = true;
            throw e.reworded("cannot " + change.title() + ": " + e.getMessage(), "");
        }
        applied++;
        printJson(change);
    }

    private String progress() {
        return applied == changes.size()
                ? "all changes were applied"
                : (mayBeMore ? "at least " : "") + Amount.count(applied) + " of " + Amount.count(changes.size())
                        + " changes were applied, and another run applies the rest";
    }

    private void say(String line) {
        if (!common.json()) {
            print(out -> out.line(line));
        }
    }

    private void printJson(Change change) {
        if (common.json()) {
            print(out -> out.jsonObject(json -> change.writeFields(json, clusterId, consent.isDryRun())));
        }
    }

    private void print(Consumer<Output> writer) {
        try {
            writer.accept(streams.out());
            streams.out().flush();
        } catch (CliException e) {
            throw e.withNext(applied == 0 ? "nothing was changed" : progress());
        }
    }
}
