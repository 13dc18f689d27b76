package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.install.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The Debian package with the real apt and the real systemd. */
@Tag("container")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class SystemdServiceTest {
    /** The first release with a package. Its service accepts a data directory in its private /tmp. */
    private static final String EARLIER_RELEASE = "64e12db1c";

    private static final String SETTINGS = "/etc/mini-kafka/broker.properties";
    private static final String LOG =
            "journalctl -o cat _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID mini-kafka)";
    private static final String INDENTED_BLOCK = "(?m)(^    .*\r?\n)+";
    private static final String OWN_UNIT = "/etc/systemd/system/mini-kafka.service";
    private static final String DELETED = " is deleted by systemd whenever the service stops (PrivateTmp)";

    @TempDir(factory = TempDirFactory.Standard.class) // too large for the memory
    private static Path folder;

    @AutoClose
    private static SystemdMachine machine;

    private static Release release;

    @BeforeAll
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    static void boot() throws Exception {
        machine = SystemdMachine.unpack(folder);
        release = Release.ofLastCommit(folder);
        Files.copy(release.directory().resolve("mini-kafka_" + Release.VERSION + "_all.deb"), machine.file("/new.deb"));
        Engine.output(List.of(
                "sh",
                "src/test/resources/containers/released-package.sh",
                EARLIER_RELEASE,
                machine.file("/old.deb").toString()));
        machine.boot();
    }

    @AfterEach
    void removeEverything() throws IOException {
        machine.run("""
                dpkg --purge mini-kafka
                rm -rf /var/lib/mini-kafka /srv/* /mnt/* /root/data /etc/systemd/system/mini-kafka.service*
                systemctl daemon-reload
                systemctl reset-failed
                """);
    }

    @Test
    void itKeepsItsRecordsThroughAKillAStopARebootAndAPurge() throws IOException {
        assertThat(machine.run("apt-get install -y /new.deb")).doesNotContain("overrides");
        assertThat(property("ActiveState")).isEqualTo("inactive");
        machine.run("systemctl enable --now mini-kafka");
        assertThat(awaitReady()).contains("data in /var/lib/mini-kafka,").doesNotContain("WARN");
        produce();
        assertThat(machine.run("mini-kafka doctor")).doesNotContainPattern("WARN +(directory|durability|limits)");

        machine.run("kill -9 " + property("MainPID"));
        machine.awaitOutput("systemctl show -p NRestarts mini-kafka", "=1");
        assertServesTheRecord();

        machine.run("systemctl stop mini-kafka; test -e /var/lib/mini-kafka/clean-shutdown");
        assertThat(property("Result")).isEqualTo("success");

        machine.shutDown();
        machine.boot();
        assertServesTheRecord();

        machine.run("apt-get purge -y mini-kafka");
        assertThat(machine.run("pgrep -u mini-kafka || true; find /etc /usr /var -name '*mini-kafka*'"))
                .isEqualTo("/var/lib/mini-kafka\n");
        install("/new.deb");
        restart();
        assertServesTheRecord();
    }

    @Test
    void itRefusesDirectoriesThatSystemdDeletesOrHides() throws IOException {
        install("/new.deb");
        machine.run("install -d -o mini-kafka /tmp/disk /home/kafka; ln -s /tmp/disk /srv/link");

        for (String directory : List.of("/tmp/kraft-combined-logs", "/var/tmp/logs", "/srv/link")) {
            assertThat(refusalOf("log.dirs=" + directory))
                    .contains(directory + DELETED, "Remove log.dirs from " + SETTINGS);
        }
        assertThat(refusalOf("log.dirs=/home/kafka")).contains("is hidden from the service by systemd (ProtectHome");
        assertThat(refusalOf("bucket.url=file:///tmp/backup")).contains("the bucket /tmp/backup" + DELETED);
    }

    @Test
    void withoutAPrivateTmpItWarnsAndKeepsTheRecords() throws IOException {
        install("/new.deb");
        machine.run("""
                mkdir /etc/systemd/system/mini-kafka.service.d
                printf '[Service]\\nPrivateTmp=false\\n' >/etc/systemd/system/mini-kafka.service.d/tmp.conf
                systemctl daemon-reload
                """);
        choose("log.dirs=/var/tmp/logs");

        assertThat(restart()).contains("/var/tmp/logs is among the temporary files");
        produce();
        restart();

        assertServesTheRecord();
        assertThat(machine.run("mini-kafka doctor")).containsPattern("WARN +durability +/var/tmp/logs");
        machine.run("systemctl stop mini-kafka; rm -r /var/tmp/logs");
    }

    @Test
    void anUpgradeRestartsTheBrokerOnItsData() throws IOException {
        install("/old.deb");
        restart();
        produce();
        String oldProcess = property("MainPID");

        machine.run("apt-get install -y /new.deb");

        assertThat(property("MainPID")).isNotEqualTo(oldProcess);
        assertServesTheRecord();
        assertThat(machine.run("mini-kafka doctor")).contains("mini-kafka " + Release.VERSION + ", protocol");
        assertThat(refusalOf("log.dirs=/tmp/kraft-combined-logs"))
                .contains("Remove log.dirs", "/var/lib/mini-kafka has the data of a broker")
                .doesNotContain("Move the files");
    }

    @Test
    void anUpgradeKeepsTheOldBrokerRunningUntilTheNewOneWouldStart() throws IOException {
        install("/old.deb");
        restart();
        produce();
        String oldProcess = property("MainPID");
        machine.run("""
                mkdir /etc/systemd/system/mini-kafka.service.d
                printf '[Service]\\nEnvironment=MINI_KAFKA_BROKER_ID=2\\n' >/etc/systemd/system/mini-kafka.service.d/id.conf
                """);

        String printed = machine.run("if apt-get install -y /new.deb 2>&1; then exit 1; fi");

        assertThat(printed).contains("belongs to broker 1, this is broker 2", "the old broker goes on running");
        assertThat(property("MainPID")).isEqualTo(oldProcess);
        machine.run("echo MINI_KAFKA_BROKER_ID=1 >>/etc/mini-kafka/environment"); // it overrides the unit
        machine.run(found("dpkg --configure mini-kafka", printed));
        assertThat(property("MainPID")).isNotEqualTo(oldProcess);
        assertServesTheRecord();
    }

    @Test
    void theLogAndTheDoctorNameBothDirectoriesWithData() throws IOException {
        install("/new.deb");
        restart();
        machine.run("systemctl stop mini-kafka; cp -a /var/lib/mini-kafka /srv/trial");
        choose("data.dir=/srv/trial");
        String both =
                "/var/lib/mini-kafka has the data of a broker, which is not served: the data directory is /srv/trial";

        assertThat(restart()).contains(both);
        assertThat(machine.run("mini-kafka doctor")).containsIgnoringWhitespaces(both);
    }

    @Test
    void anUpgradeDoesNotEraseTheRecordsInAPrivateTmp() throws IOException {
        install("/old.deb");
        choose("log.dirs=/tmp/kraft-combined-logs");
        restart();
        produce();
        String oldProcess = property("MainPID");

        String printed = machine.run("apt-get install -y -o Dpkg::Options::=--force-confold /new.deb");

        assertThat(property("MainPID")).isEqualTo(oldProcess);
        machine.run(found("/usr/share/mini-kafka/config/backup.sh \\S+ \\S+", printed));
        choose(found("data.dir=[\\w/-]+", printed));
        restart();
        assertServesTheRecord();
    }

    @Test
    void anUpgradeDoesNotEraseABucketInAPrivateTmp() throws IOException {
        install("/old.deb");
        machine.run("echo bucket.url=file:///tmp/backup >>" + SETTINGS + """

                mkdir /etc/systemd/system/mini-kafka.service.d
                printf '[Service]\\nExecStartPre=mkdir -p /tmp/backup\\n' >/etc/systemd/system/mini-kafka.service.d/bucket.conf
                systemctl daemon-reload
                """);
        restart();
        produce();
        machine.run("mini-kafka bucket save");
        String oldProcess = property("MainPID");

        String printed = machine.run("apt-get install -y -o Dpkg::Options::=--force-confold /new.deb");

        assertThat(property("MainPID")).isEqualTo(oldProcess);
        machine.run(found("mini-kafka bucket save && cp -a \\S+ \\S+", printed));
        machine.run("sed -i 's#^bucket.url=.*#" + found("bucket.url=[\\w:/-]+", printed) + "#' " + SETTINGS);
        restart();
        assertServesTheRecord();
        machine.run("mini-kafka bucket save; mini-kafka bucket verify file:///srv/mini-kafka-bucket");
    }

    @Test
    void aFirstInstallationAdvisesNoRestartThatErasesRecords() throws IOException {
        install("/old.deb");
        choose("log.dirs=/tmp/kraft-combined-logs");
        restart();
        machine.run("{ cat /lib/systemd/system/mini-kafka.service; echo '# own'; } >" + OWN_UNIT);

        // Without the former version as an argument, the script acts as it does beside the unit of the archive.
        String printed = machine.run("dpkg-deb -e /new.deb /srv/control; /srv/control/postinst configure 2>&1");

        assertThat(printed)
                .contains("overrides the unit", "systemd deletes its data directory")
                .doesNotContain("systemctl restart");
    }

    @Test
    void theManualRestoresItAfterTheLossOfItsDisk() throws IOException {
        loseTheDiskOfABrokerWithABucket();

        machine.run(commandsOfManual("### Restore the service"));

        assertServesTheRecord();
        assertSavesAgain();
        assertThat(machine.run("ls -A /var/lib/mini-kafka")).doesNotContain(".cache");
    }

    @Test
    void theManualStartsNoEmptyBrokerAfterAFailedRestore() throws IOException {
        install("/new.deb");

        String printed = machine.run("set +e\n" + commandsOfManual("### Restore the service") + "\ntrue");

        assertThat(printed).contains("bucket.url is not set");
        assertThat(property("ActiveState")).isEqualTo("inactive");
    }

    @Test
    void theCommandInItsRefusalRestoresItToo() throws IOException {
        loseTheDiskOfABrokerWithABucket();
        String refusal = machine.run(
                "systemctl stop mini-kafka; journalctl -o cat -u mini-kafka | grep 'has a backup' | tail -n 1");

        machine.run("set -a; . /etc/mini-kafka/environment; " + found("mini-kafka broker restore [^\"]+", refusal));

        restart();
        assertServesTheRecord();
        assertSavesAgain();
    }

    @Test
    void aRestoreWithoutTheSettingsOfTheServiceSaysSo() throws IOException {
        install("/new.deb");

        assertThat(machine.run("mini-kafka broker restore --take-over --set bucket.url=file:///mnt/none || true"))
                .contains("does not restore the service");
        assertThat(machine.run("mini-kafka broker restore --take-over --config " + SETTINGS + " || true"))
                .doesNotContain("does not restore the service");
    }

    @Test
    void itSaysHowToGiveAFileOfRootBack() throws IOException {
        install("/new.deb");
        restart();
        produce();
        machine.run(
                "systemctl stop mini-kafka; chown root: /var/lib/mini-kafka/topics.json; systemctl start mini-kafka");

        String log = machine.awaitOutput(
                "journalctl -o cat -u mini-kafka", "no permission for /var/lib/mini-kafka/topics.json");
        machine.run(found("chown -R .*", log) + "; systemctl reset-failed");

        restart();
        assertServesTheRecord();
    }

    @Test
    void theInstallationWarnsOfAUnitThatOverridesItsOwn() throws IOException {
        Files.copy(Path.of("../config/mini-kafka.service"), machine.file(OWN_UNIT));

        String printed = install("/new.deb");

        assertThat(printed).contains(OWN_UNIT + " overrides");
        assertThat(property("ExecStart")).contains("/opt/mini-kafka/");
        machine.run(found(INDENTED_BLOCK, printed).replace("\r", "")); // apt gives dpkg a terminal
        assertThat(awaitReady()).contains("data in /var/lib/mini-kafka,");
    }

    /** The bucket is in the file of variables, as the credentials of S3 would be. */
    private static void loseTheDiskOfABrokerWithABucket() throws IOException {
        String configure = "sed -i 's/^broker.id=.*/broker.id=7/' " + SETTINGS
                + "; echo MINI_KAFKA_BUCKET_URL=file:///mnt/backup >>/etc/mini-kafka/environment";
        install("/new.deb");
        machine.run("install -d -o mini-kafka /mnt/backup; " + configure);
        restart();
        produce();
        machine.run("mini-kafka bucket save; dpkg --purge mini-kafka; rm -r /var/lib/mini-kafka");
        install("/new.deb");
        machine.run(configure + "; systemctl start mini-kafka");
        machine.awaitOutput("journalctl -o cat -u mini-kafka -n 5", "has a backup");
    }

    private static void assertSavesAgain() throws IOException {
        produce();
        machine.run("mini-kafka bucket save; mini-kafka bucket verify file:///mnt/backup");
    }

    /** The first indented block below a heading of the page about backups. */
    private static String commandsOfManual(String heading) throws IOException {
        String page = Files.readString(Path.of("../docs/operate/backup.md"));
        return found(INDENTED_BLOCK, found("(?s)\n" + heading + "\n.*", page));
    }

    private static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group();
    }

    /** The service then needs less CPU time. */
    private static String install(String file) throws IOException {
        return machine.run("apt-get install -y " + file
                + "; printf '%s\\n' MINI_KAFKA_TRAINING=off MINI_KAFKA_JIT=quick >>/etc/mini-kafka/environment");
    }

    /** Puts a line in the place of the one that chooses the data directory. */
    private static void choose(String line) throws IOException {
        machine.run("sed -i -E '/^(data.dir|log.dirs)=/d' " + SETTINGS + "; echo '" + line + "' >>" + SETTINGS);
    }

    private static String refusalOf(String line) throws IOException {
        choose(line);
        machine.run("systemctl reset-failed; systemctl restart mini-kafka");
        String log = machine.awaitOutput(LOG, "Try --help|mini-kafka ready");
        assertThat(log).doesNotContain("mini-kafka ready");
        machine.awaitOutput("systemctl is-active mini-kafka", "failed");
        assertThat(property("ExecMainStatus")).isEqualTo("2");
        return log;
    }

    private static String restart() throws IOException {
        machine.run("systemctl restart mini-kafka");
        return awaitReady();
    }

    private static String awaitReady() {
        return machine.awaitOutput(LOG, "mini-kafka ready");
    }

    private static String property(String name) throws IOException {
        return machine.run("systemctl show -P " + name + " mini-kafka").strip();
    }

    private static void produce() throws IOException {
        machine.run("echo 'one coffee' | mini-kafka produce orders --create");
    }

    private static void assertServesTheRecord() throws IOException {
        awaitReady();
        assertThat(machine.run("mini-kafka consume orders")).contains("one coffee");
    }
}
