package io.minikafka.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class SoftwareVersionTest {
    @Test
    void theVersionIsThatOfTheMavenBuild() throws IOException {
        String pom = Files.readString(Path.of("..", "pom.xml"));

        assertThat(pom)
                .contains(
                        "<artifactId>mini-kafka</artifactId>\n    <version>" + SoftwareVersion.CURRENT + "</version>");
    }

    @Test
    void theBillOfMaterialsHasItToo() {
        assertThat(Path.of("..", "mini-kafka-bom", "pom.xml"))
                .content()
                .contains("<artifactId>mini-kafka-bom</artifactId>\n    <version>" + SoftwareVersion.CURRENT + "<");
    }
}
