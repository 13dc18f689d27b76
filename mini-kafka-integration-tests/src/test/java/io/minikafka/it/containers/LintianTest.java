package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.install.Release;
import io.minikafka.testing.Prerequisite;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

@Tag("container")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
final class LintianTest {
    /** The checks for Java are left out, because they are about libraries that Debian itself packages. */
    @Test
    void thePackageLacksOnlyAMaintainersAddressAndACopyrightHolder(
            @TempDir(factory = TempDirFactory.Standard.class) Path folder) throws Exception {
        Prerequisite.require(
                Engine.run(List.of("sh", "-c", "command -v lintian")).status() == 0, "lintian is missing");
        Path file = Release.ofLastCommit(folder).directory().resolve("mini-kafka_" + Release.VERSION + "_all.deb");

        String output = Engine.run(List.of(
                        "lintian", "--no-cfg", "--profile=debian", "--dont-check-part=languages/java", file.toString()))
                .output();

        assertThat(output.lines().filter(line -> line.matches("[EW]: .*")).map(line -> line.split(" ", -1)[2]))
                .as(output)
                .containsOnly(
                        "malformed-contact",
                        "copyright-without-copyright-notice",
                        // Each entry of a changelog in Debian's format needs the maintainer's address.
                        "syntax-error-in-debian-changelog",
                        // postinst only searches /tmp, for files of the service's user.
                        "possibly-insecure-handling-of-tmp-files-in-maintainer-script");
    }
}
