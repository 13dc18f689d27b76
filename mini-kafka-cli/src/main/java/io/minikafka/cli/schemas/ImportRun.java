package io.minikafka.cli.schemas;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.ChangeSchemas;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Takes the steps of a plan. It goes on after a step that the registry refuses. Any other failure ends it, and its lists remain. */
final class ImportRun {
    private static final int MOST_TOGETHER = 500;

    final List<String> refusedVersions = new ArrayList<>();
    final List<String> refusedSettings = new ArrayList<>();
    final Map<String, SubjectSettings> changedSettings = new TreeMap<>();
    /** What is wrong with versions that are imported all the same. */
    final List<String> notices = new ArrayList<>();

    private final ImportTarget target;
    private final Interrupts interrupts;
    private final Progress progress;
    private final String afterFailure;
    private final Set<String> missing = new HashSet<>(); // the names of the versions that were not added
    private int taken = 1; // of the last batch
    private int size = 4; // of the next one. It is 1 after a refusal, so that a series of those costs little

    /** @param afterFailure tells the user what state a failure leaves */
    ImportRun(ImportTarget target, Streams streams, String afterFailure) {
        this.target = target;
        this.interrupts = streams.interrupts();
        this.progress = new Progress(streams);
        this.afterFailure = afterFailure;
    }

    /** A failure like those of the registry. */
    static CliException refusal(ErrorCode code, String message) {
        return new CliException(ExitCode.FAILED, message, "", BrokerException.ofElement(code, message));
    }

    void run(ImportPlan plan) {
        interrupts.explain("stopped while the registry did not respond", afterFailure);
        interrupts.defer(); // so that the steps of a batch are counted
        alterAll(List.copyOf(plan.settingsBefore().entrySet()));
        takeAll(plan.steps());
        alterAll(List.copyOf(plan.settingsAfter().entrySet()));
    }

    private <T> List<T> batch(List<T> all, int from) {
        taken = 1;
        return all.subList(from, Math.min(all.size(), from + size));
    }

    private void alterAll(List<Map.Entry<String, SubjectSettings>> all) {
        for (int i = 0; i < all.size(); i += taken) {
            List<Map.Entry<String, SubjectSettings>> some = batch(all, i);
            String subject = some.get(0).getKey();
            attempt(subject.isEmpty() ? "the global settings" : "the settings of " + subject, () -> {
                        taken = target.alter(some);
                        some.subList(0, taken)
                                .forEach(own ->
                                        changedSettings.merge(own.getKey(), own.getValue(), SubjectSettings::or));
                    })
                    .filter(refusal -> !refusedSettings.contains(refusal))
                    .ifPresent(refusedSettings::add);
        }
    }

    private void takeAll(List<ImportPlan.Step> steps) {
        try {
            for (int i = 0; i < steps.size(); i += taken) {
                if (interrupts.happened()) {
                    throw Interrupts.stopped(
                            "stopped after " + Amount.count(i) + " of " + Amount.count(steps.size(), "step"),
                            afterFailure);
                }
                take(batch(steps, i));
                int done = i + taken;
                progress.show(() -> Progress.bar(done, steps.size()));
            }
        } finally {
            progress.clear();
        }
    }

    private void take(List<ImportPlan.Step> steps) {
        SchemaVersion one = steps.get(0).version();
        if (!steps.get(0).isDelete()) {
            attempt(one.toString(), () -> takePossible(steps)).ifPresent(refusal -> {
                missing.add(Versions.name(one));
                refusedVersions.add(refusal);
            });
        } else if (!missing.contains(Versions.name(one))) {
            attempt(one.toString(), () -> takePossible(steps)).ifPresent(refusedVersions::add);
        }
    }

    private void takePossible(List<ImportPlan.Step> steps) {
        missingReference(steps.get(0)).ifPresent(to -> {
            throw refusal(ErrorCode.INVALID_SCHEMA, "its reference " + to + " cannot be imported");
        });
        List<ChangeSchemas.Outcome> outcomes = target.take(steps.stream()
                .takeWhile(step -> missingReference(step).isEmpty()
                        && !(step.isDelete() && missing.contains(Versions.name(step.version()))))
                .toList());
        taken = outcomes.size();
        for (int i = 0; i < taken; i++) {
            if (!steps.get(i).isDelete()) {
                note(steps.get(i).version(), outcomes.get(i));
            }
        }
    }

    private Optional<SchemaReference> missingReference(ImportPlan.Step step) {
        return step.version().schema.references.stream()
                .filter(to -> !step.isDelete() && missing.contains(Versions.name(to.subject, to.version)))
                .findFirst();
    }

    private void note(SchemaVersion one, ChangeSchemas.Outcome added) {
        if (!one.guid.isEmpty() && !one.guid.equals(added.guid)) {
            notices.add(one + " had the guid " + one.guid + " and has " + added.guid
                    + " here; records that name the old one cannot be decoded");
        }
        Versions.describe(one, added.validity).ifPresent(notices::add);
    }

    /** Returns why the registry has refused the step. */
    private Optional<String> attempt(String what, Runnable step) {
        try {
            size = 1;
            step.run();
            size = Math.min(MOST_TOGETHER, 4 * taken);
            return Optional.empty();
        } catch (CliException e) {
            // The registry's own errors have the numbers of its REST API.
            if (codeOf(e)
                    .filter(code -> code.number() >= ErrorCode.SUBJECT_NOT_FOUND.number())
                    .isPresent()) {
                return Optional.of(what + ": " + e.getMessage());
            }
            throw e.reworded(what + ": " + e.getMessage(), afterFailure);
        }
    }

    static Optional<ErrorCode> codeOf(Throwable failure) {
        return failure instanceof BrokerException broker
                ? Optional.of(broker.code())
                : Optional.ofNullable(failure.getCause()).flatMap(ImportRun::codeOf);
    }
}
