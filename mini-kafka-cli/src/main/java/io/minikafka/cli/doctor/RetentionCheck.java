package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeRetention;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** Names the clocks and the settings that delete data, if they differ between brokers. Finds nothing where there is no cluster. */
final class RetentionCheck {
    private static final String CHECK = "retention";

    private RetentionCheck() {}

    static List<Finding> findings(Session session) {
        try {
            return session.call(new DescribeRetention.Request()).differences.stream()
                    .map(difference -> Finding.warn(CHECK, difference.message, difference.remedy))
                    .toList();
        } catch (CliException e) {
            return e.getCause() instanceof BrokerException refusal && refusal.code() == ErrorCode.UNSUPPORTED_VERSION
                    ? List.of()
                    : List.of(Finding.warn(CHECK, "the brokers cannot be compared: " + e.getMessage(), e.next()));
        }
    }
}
