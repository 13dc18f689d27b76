package io.minikafka.common.config;

import java.util.Optional;

/** Tells whether this process is Mini Kafka's native executable, which has no Java to start. Not for applications. */
public final class NativeExecutable {
    /** The system property in which the executable's entry point gives the path of its file. */
    public static final String PROPERTY = "mini.kafka.executable";

    /** The first argument with which the executable runs its copy of the JDK's {@code keytool}. */
    public static final String KEYTOOL = "--keytool";

    /** What to do about something that only Java can do. */
    public static final String REMEDY = "use the archive of Mini Kafka, which runs on Java";

    private NativeExecutable() {}

    /** The path of the executable, or empty on Java. */
    public static Optional<String> path() {
        return Optional.ofNullable(System.getProperty(PROPERTY));
    }
}
