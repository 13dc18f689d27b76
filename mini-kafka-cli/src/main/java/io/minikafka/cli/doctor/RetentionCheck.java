package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeRetention;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** Names the clocks and the settings that delete data, if they differ between brokers. Finds nothing where there is no cluster. */
final class RetentionCheck {
    private static final String CHECK = "retention";
    private static final String CLOCK = "clock";

    private RetentionCheck() {}

    static void addTo(List<Finding> findings, Session session) {
        try {
            session.call(new DescribeRetention.Request()).differences.forEach(difference -> {
                if (difference.name.equals(CLOCK)) {
                    // A broker with a wrong clock answers with the majority's time, so it has passed that check.
                    findings.removeIf(earlier -> earlier.check().equals(CLOCK) && earlier.level() == Finding.Level.OK);
                }
                findings.add(Finding.warn(CHECK, difference.message, difference.remedy));
            });
        } catch (CliException e) {
            if (!e.hasCode(ErrorCode.UNSUPPORTED_VERSION)) {
                findings.add(Finding.warn(CHECK, "the brokers cannot be compared: " + e.getMessage(), e.next()));
            }
        }
    }
}
