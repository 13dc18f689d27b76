package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.DescribeDisks;
import java.util.List;
import java.util.stream.Stream;

/** Names the brokers whose disk hangs or is slow. Any broker of a cluster knows them. */
final class HangingDiskCheck {
    static final String REMEDY =
            "check that disk and the kernel's log; the broker needs no restart when the disk has recovered";

    private static final String CHECK = "disk";

    private HangingDiskCheck() {}

    static List<Finding> findings(Session session) {
        try {
            DescribeDisks.Result disks = session.call(new DescribeDisks.Request());
            return Stream.concat(
                            disks.hangs.stream().map(HangingDiskCheck::finding),
                            disks.slowDisks.stream().map(HangingDiskCheck::finding))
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

    private static Finding finding(DescribeDisks.SlowDisk slow) {
        return Finding.warn(
                CHECK,
                "the disk of broker " + slow.brokerId + " is slow: an fsync takes " + slow.syncMs + " ms, and "
                        + slow.othersMs + " ms on another broker; it leaves each ISR that has enough other replicas",
                REMEDY);
    }
}
