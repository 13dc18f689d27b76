package io.minikafka.cli.doctor;

import io.minikafka.cli.bucket.BucketText;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeBucket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks at the backup in the bucket. Finds nothing without a bucket, or without the permission to describe the cluster. */
final class BucketChecks {
    private static final String CHECK = "bucket";

    private static final Pattern EMPTY_LOG = Pattern.compile("restore --partition ([\\w.-]+)");

    /** In a cluster, a replica with an empty log does not become the leader, and only its own broker knows why. */
    private static final Pattern NO_LEADER = Pattern.compile("([\\w.-]+) \\(it has no leader\\)");

    private BucketChecks() {}

    static List<Finding> findings(Session session) {
        DescribeBucket.Request request = new DescribeBucket.Request();
        // The first request is not forwarded, so a cluster without a bucket does not wait for a broker that has failed.
        boolean hasBucket = session.getIfAllowed(Session.askDirectly(session.admin(), request))
                .map(bucket -> !bucket.url.isEmpty() || !bucket.faults.isEmpty())
                .orElse(false);
        if (!hasBucket) {
            return List.of();
        }
        try {
            return of(session.call(request), Instant.now());
        } catch (CliException e) {
            return List.of(Finding.fail(
                    CHECK,
                    "the broker that drives the backup does not answer: " + e.getMessage(),
                    "look at the log of the running broker with the lowest id"));
        }
    }

    /** @param bucket the response of the broker that drives the backup, in a cluster of which some broker has a bucket */
    static List<Finding> of(DescribeBucket.Result bucket, Instant now) {
        if (bucket.url.isEmpty()) {
            return List.of(Finding.fail(
                    CHECK,
                    "nothing is saved, because the running broker with the lowest id has no bucket",
                    "start all brokers with the same bucket.url"));
        }
        List<Finding> findings = new ArrayList<>();
        bucket.faults.forEach(fault -> findings.add(Finding.fail(CHECK, fault, commandsFor(fault))));
        bucket.warnings.forEach(warning -> findings.add(Finding.warn(CHECK, warning, "")));
        String verification = BucketText.verification(bucket, now);
        if (!findings.isEmpty()) {
            if (bucket.verifiedMs >= 0) {
                String text = "the backup was " + verification;
                findings.add(
                        bucket.damagedObjects > 0
                                ? Finding.warn(
                                        CHECK,
                                        text,
                                        "mini-kafka bucket verify " + bucket.url + " shows whether it is whole now")
                                : Finding.ok(CHECK, text));
            }
            return Collections.unmodifiableList(findings);
        }
        String times = BucketText.times(bucket, now);
        return List.of(
                bucket.savedUpToMs < 0
                        ? Finding.warn(
                                CHECK,
                                "the backup in " + bucket.url + " is " + times,
                                "mini-kafka bucket save waits for the next restore point")
                        : Finding.ok(
                                CHECK, "the backup in " + bucket.url + " is fresh: " + times + "; " + verification));
    }

    /** Spells out both commands for the first partition whose log came back empty, or may have. Other faults contain their remedy. */
    private static String commandsFor(String fault) {
        Matcher empty = EMPTY_LOG.matcher(fault);
        if (empty.find()) {
            return commands(empty.group(1));
        }
        Matcher leaderless = NO_LEADER.matcher(fault);
        return leaderless.find()
                ? "start a broker that has a replica. If that broker logs that the partition has lost all records: "
                        + commands(leaderless.group(1))
                : "";
    }

    private static String commands(String partition) {
        String restore = "mini-kafka broker restore --partition " + partition;
        return "with the broker stopped, " + restore + " OPTION... restores the records, and " + restore
                + " --accept-loss OPTION... gives them up";
    }
}
