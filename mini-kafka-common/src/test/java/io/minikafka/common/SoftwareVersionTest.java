package io.minikafka.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SoftwareVersionTest {
    @Test
    void theVersionIsThatOfTheMavenBuild() {
        assertThat(Path.of("..", "pom.xml")).content().contains("<revision>" + SoftwareVersion.CURRENT + "</revision>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "samples/pom.xml",
                "samples/junit/pom.xml",
                "dev/projects/pom.xml",
                "docs/install.md",
                "docs/guides/testing.md"
            })
    void theExamplesDependOnIt(String file) {
        assertThat(Path.of("..", file)).content().contains("version>" + SoftwareVersion.CURRENT + "</");
    }
}
