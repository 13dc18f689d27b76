package io.minikafka.cli.groups;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeGroups;

/** The verdict of a group in words, for {@code groups} and {@code doctor}. */
public final class VerdictText {
    private VerdictText() {}

    public static String name(String code) {
        return switch (code) {
            case "expiring" -> "about to lose records";
            case "evicted" -> "repeatedly evicted";
            case "blocked" -> "blocked by a transaction";
            default -> code.replace('_', ' ');
        };
    }

    /** The name, the reason and the rates. */
    public static String of(DescribeGroups.Verdict verdict) {
        String rates = verdict.readPerMinute < 0
                ? ""
                : "; committed " + Amount.count(verdict.readPerMinute) + "/min, written "
                        + Amount.count(verdict.writtenPerMinute) + "/min";
        return name(verdict.code) + ": " + verdict.detail + rates;
    }
}
