package io.minikafka.broker.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

final class LogErrorsTest {
    @Test
    void aMissingPermissionIsNamed() {
        assertThat(LogErrors.storageError("opening orders-0", new AccessDeniedException("0.log")))
                .hasMessage("opening orders-0: the broker's user has no permission for 0.log");
    }
}
