package io.minikafka.broker.filter;

import io.minikafka.broker.filter.RecordFilter.Verdict;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.filter.Search;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** For {@code fuzz.sh}: a condition is refused with its place, or it and its negation divide the records between them. */
public final class FilterFuzz {
    private FilterFuzz() {}

    /** Reads a condition and a value, with a NUL between them. */
    public static void fuzzerTestOneInput(byte[] data) {
        int end = 0;
        while (end < Math.min(data.length, 1000) && data[end] != 0) {
            end++;
        }
        String condition = new String(data, 0, end, StandardCharsets.UTF_8);
        byte[] value = Arrays.copyOfRange(data, Math.min(end + 1, data.length), data.length);
        Records.test(new Search(condition, "", false), value, value);
        try {
            Verdict plain = Records.test(new Search("", condition, false), value, value);
            Verdict negated = Records.test(new Search("", "!(" + condition + ")", false), value, value);
            if ((plain == Verdict.MATCH) == (negated == Verdict.MATCH)
                    && plain != Verdict.SKIPPED
                    && negated != Verdict.SKIPPED) {
                throw new IllegalStateException(condition + " and its negation are both " + plain);
            }
        } catch (BrokerException e) {
            if (!e.getMessage().matches("(?s)where has .* at column \\d+.*; allowed: .+")) {
                throw e;
            }
        }
    }
}
