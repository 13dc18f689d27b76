package io.minikafka.s3;

import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Replaces SLF4J's {@code LoggerFactory} for the SDK, by a relocation in {@code pom.xml}. The SDK logs session tokens and the
 * responses of the store, which repeat the access key. A log level would not prevent that, because operators can change it.
 */
public final class SilentLoggers {
    private SilentLoggers() {}

    public static Logger getLogger(String name) {
        return NOPLogger.NOP_LOGGER;
    }

    public static Logger getLogger(Class<?> type) {
        return NOPLogger.NOP_LOGGER;
    }
}
