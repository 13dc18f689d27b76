package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.install.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The Debian package with the real dpkg. A script stands in for systemd, and runs the command of the unit as its user. */
@Tag("container")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class DebianPackageTest {
    private static final String INSTALL_JAVA = """
            mkdir -p java/DEBIAN java/usr/bin
            ln -s /opt/java/openjdk/bin/java java/usr/bin
            printf '%s\\n' 'Package: java' 'Version: 25' 'Architecture: all' 'Provides: java25-runtime-headless' \\
                'Maintainer: test' 'Description: the Java of the base image' >java/DEBIAN/control
            dpkg-deb --build java
            dpkg --install java.deb
            """;

    /** The release that follows the release candidate has other example settings. */
    private static final String UPGRADE = """
            dpkg-deb --raw-extract /release/*.deb next
            sed -i 's/^Version: .*/Version: 7.8.9/' next/DEBIAN/control
            echo '# new' >>next/etc/mini-kafka/broker.properties
            dpkg-deb -Znone --build next
            dpkg --install --refuse-downgrade --force-confdef next.deb
            dpkg-query --show mini-kafka
            """;

    private static final String BROKERS = "pgrep -u mini-kafka || true";

    @TempDir(factory = TempDirFactory.Standard.class) // too large for the memory
    private Path folder;

    @AutoClose
    private Machine machine;

    private Release release;

    @BeforeEach
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void install() throws Exception {
        release = Release.ofLastCommit(folder);
        machine = Machine.start(folder, release);
        machine.write("/usr/bin/systemctl", Files.readString(Path.of("src/test/resources/containers/systemctl.sh")));
        machine.run("chmod +x /usr/bin/systemctl; ln -s systemctl /usr/bin/systemd-run; mkdir -p /run/systemd/system; "
                + INSTALL_JAVA);
        assertThat(machine.run("dpkg --install /release/*.deb")).contains("systemctl enable --now mini-kafka");
    }

    @Test
    void itInstallsTheCommandWithCompletionsAndASystemUserButStartsNothing() throws IOException {
        assertThat(machine.run("mini-kafka --version")).isEqualTo(release.identity());
        assertThat(machine.run("""
                . /usr/share/bash-completion/completions/mini-kafka
                COMP_WORDS=(mini-kafka topi) COMP_CWORD=1
                _mini_kafka
                echo "${COMPREPLY[@]}"
                head -n 1 /usr/share/zsh/vendor-completions/_mini-kafka
                """).lines()).containsExactly("topics", "#compdef mini-kafka");
        assertThat(machine.run("getent passwd mini-kafka")).matches("mini-kafka:x:\\d{3}:.*/nologin\n");
        assertThat(machine.run("stat -c '%U:%G %a' /etc/mini-kafka /var/lib/mini-kafka")
                        .lines())
                .containsExactly("root:mini-kafka 750", "mini-kafka:mini-kafka 700");
        assertThat(machine.run("dpkg --verify mini-kafka; " + BROKERS)).isEmpty();
    }

    @Test
    void anUpgradeKeepsSettingsAndDataAndNoRemovalDeletesData() throws IOException {
        machine.run("echo MINI_KAFKA_OPTS=-XX:TieredStopAtLevel=1 >>/etc/mini-kafka/environment");
        startOnAFreePort();
        machine.run("echo 'one coffee' | mini-kafka produce orders --create -b " + address());
        String settings = machine.run("cat /etc/mini-kafka/{broker.properties,environment}");
        String oldProcess = machine.run(BROKERS);

        assertThat(machine.run(UPGRADE)).endsWith("mini-kafka\t7.8.9\n");
        assertThat(machine.run("mini-kafka consume orders -b " + address())).contains("one coffee");
        assertThat(machine.run(BROKERS)).isNotEqualTo(oldProcess);
        assertThat(machine.run("pgrep -a -u mini-kafka")).contains("-XX:TieredStopAtLevel=1");
        assertThat(machine.run("stat -c %a /etc/mini-kafka")).isEqualTo("750\n");

        machine.run("dpkg --remove mini-kafka");
        assertThat(machine.run(BROKERS)).isEmpty();
        assertThat(machine.run("cat /etc/mini-kafka/{broker.properties,environment}"))
                .isEqualTo(settings);

        machine.run("test $(cat /etc/mini-kafka/.data-dir) = /var/lib/mini-kafka");
        assertThat(machine.run("dpkg --purge mini-kafka")).contains("in /var/lib/mini-kafka was not deleted");
        assertThat(machine.run("find /etc /usr /var -name '*mini-kafka*'")).isEqualTo("/var/lib/mini-kafka\n");

        machine.run("dpkg --install next.deb");
        startOnAFreePort();
        assertThat(machine.run("mini-kafka consume orders -b " + address())).contains("one coffee");
    }

    @Test
    void theSettingsFileChoosesTheDataDirectory() throws IOException {
        machine.run("""
                install -d -o mini-kafka -m 700 /srv/disk
                sed -i 's|^data.dir=.*|data.dir=/srv/disk|' /etc/mini-kafka/broker.properties
                """);

        startOnAFreePort();

        assertThat(machine.awaitReady("/run/service.log", 1)).contains("data in /srv/disk,");
        assertThat(machine.run("ls -A /var/lib/mini-kafka")).isEmpty();
    }

    private void startOnAFreePort() throws IOException {
        machine.run("sed -i 's/^#*port=.*/port=0/' /etc/mini-kafka/broker.properties; systemctl start mini-kafka");
    }

    private String address() throws IOException {
        return machine.awaitReady("/run/service.log", 1).replaceFirst("(?s).*ready: broker 1 at (\\S+),.*", "$1");
    }
}
