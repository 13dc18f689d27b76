package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.Reach;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.DescribeLogDirs;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the folder and the limits of a broker that runs on this machine, and shows what any broker says about its folder.
 *
 * @param given the folder from the command line; null to ask the broker
 */
record LocalChecks(Session session, CommonOptions common, Path given, int brokerId) {
    List<Finding> findings() {
        if (given != null) {
            return ofFolder(given);
        }
        DescribeLogDirs.Result broker =
                session.callBroker(brokerId, new DescribeLogDirs.Request(Optional.of(List.of())));
        Path folder = Path.of(broker.dir);
        List<Finding> findings = new ArrayList<>(
                isLoopback() && Files.isDirectory(folder)
                        ? ofFolder(folder)
                        : List.of(Finding.ok(
                                "folder", "not checked: it is on the machine of the broker; run doctor there")));
        broker.warnings.forEach(warning -> findings.add(Finding.warn("folder", warning, "then restart the broker")));
        return findings;
    }

    private List<Finding> ofFolder(Path folder) {
        List<Finding> findings = new ArrayList<>(FolderChecks.findings(folder));
        findings.addAll(LimitsCheck.findings(folder, maxConnections()));
        return findings;
    }

    private boolean isLoopback() {
        InetAddress address = Reach.first(common).getAddress();
        return address != null && address.isLoopbackAddress();
    }

    private long maxConnections() {
        String value = Descriptions.config(session.get(session.admin().describeBrokerConfigs()), "max.connections");
        return value.isEmpty() ? 0 : Long.parseLong(value);
    }
}
