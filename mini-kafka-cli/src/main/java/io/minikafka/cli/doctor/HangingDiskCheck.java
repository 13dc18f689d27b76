package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeDisks;
import java.util.List;

/** Names the brokers whose disk hangs. Any broker of a cluster knows them. */
final class HangingDiskCheck {
    static final String REMEDY =
            "check that disk and the kernel's log; the broker needs no restart when the disk has recovered";

    private static final String CHECK = "disk";

    private HangingDiskCheck() {}

    static List<Finding> findings(Session session) {
        try {
            return session.call(new DescribeDisks.Request()).hangs.stream()
                    .map(HangingDiskCheck::finding)
                    .toList();
        } catch (CliException e) {
            return List.of(Finding.warn(CHECK, "hanging disks cannot be listed: " + e.getMessage(), e.next()));
        }
    }

    /** Empty if the broker cannot tell, which {@link #findings} reports. */
    static List<DescribeDisks.Hang> hangs(Session session) {
        try {
            return session.call(new DescribeDisks.Request()).hangs;
        } catch (CliException e) {
            return List.of();
        }
    }

    private static Finding finding(DescribeDisks.Hang hang) {
        return Finding.fail(
                CHECK,
                "the disk of broker " + hang.brokerId + " hangs: " + hang.problem
                        + (hang.steppedAside ? "; other in-sync replicas lead its partitions" : ""),
                REMEDY);
    }
}
