package io.minikafka.test;

import io.minikafka.doubles.PublicApi;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The test kit has all that it had in the last release. */
final class TestKitApiTest {
    @Test
    void nothingOfTheLastReleaseIsGoneOrChanged() throws IOException, ClassNotFoundException {
        PublicApi.of(PublicApi.packageOf(MiniKafka.class)).checkAgainst(Path.of("src/test/released-api.txt"));
    }
}
