package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.SystemdService.Mount;
import io.minikafka.broker.config.SystemdService.Risk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
final class SystemdServiceRisksTest {
    /** As systemd 252 writes them. The machine has two volumes among its temporary files, and the unit binds one of them again. */
    private static final List<Mount> MOUNTS = """
            25 1 254:0 / / rw - ext4 /dev/vda rw
            26 25 254:16 / /tmp/covered rw - ext4 /dev/vdb rw
            27 25 254:32 / /var/tmp/my\\040disk rw - ext4 /dev/vdc rw
            28 25 0:49 /systemd/inaccessible/dir /home ro - tmpfs tmpfs rw
            29 25 254:0 /tmp/systemd-private-12d6-mini-kafka.service-5fvMQy/tmp /tmp rw - ext4 /dev/vda rw
            30 29 254:0 /srv/kafka /tmp/bound rw - ext4 /dev/vda rw
            """.lines().map(Mount::of).toList();

    @ParameterizedTest
    @CsvSource({
        "/tmp/kraft-combined-logs, PRIVATE_TMP",
        "/tmp/covered/logs, PRIVATE_TMP",
        "/var/../tmp/logs, PRIVATE_TMP",
        "/home/ann/logs, HIDDEN",
        "/var/tmp/logs, TEMPORARY",
        "/var/tmp/my disk/logs,",
        "/tmp/bound/logs,",
        "/tmp2/logs,",
        "/var/lib/mini-kafka,"
    })
    void theMountThatCoversADirectoryDecides(String directory, Risk risk) {
        SystemdService service = new SystemdService(true, MOUNTS, List.of());

        assertThat(service.riskOf(Path.of(directory)).orElse(null)).isEqualTo(risk);
    }
}
