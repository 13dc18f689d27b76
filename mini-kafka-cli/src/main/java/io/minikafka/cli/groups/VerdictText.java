package io.minikafka.cli.groups;

import io.minikafka.cli.failure.ShellWord;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeGroups;
import java.util.Optional;

/** The verdict of a group in words, for {@code groups} and {@code doctor}. */
public final class VerdictText {
    private VerdictText() {}

    public static String name(String code) {
        return switch (code) {
            case "expiring" -> "about to lose records";
            case "evicted" -> "repeatedly evicted";
            default -> code.replace('_', ' ');
        };
    }

    /** The name, the reason and the rates. */
    public static String of(DescribeGroups.Verdict verdict) {
        String rates = verdict.readPerMinute < 0
                ? ""
                : "; read " + Amount.count(verdict.readPerMinute) + "/min, written "
                        + Amount.count(verdict.writtenPerMinute) + "/min";
        return name(verdict.code) + ": " + verdict.detail + rates;
    }

    /** Empty unless the group needs attention. */
    public static Optional<String> advice(DescribeGroups.Verdict verdict) {
        String record = verdict.problems.stream()
                .filter(problem -> problem.code.equals("stalled") || problem.code.equals("not_committing"))
                .findFirst()
                .map(stall -> ". To see the record, run: mini-kafka consume " + ShellWord.of(stall.partition.topic())
                        + " -p " + stall.partition.partition() + " --from " + stall.offset + " -n 1")
                .orElse("");
        return verdict.advice.map(advice -> advice + record);
    }
}
