package io.minikafka.benchmarks.system;

import java.nio.file.Path;

/** Paths of the installation. The launcher sets the system property {@code mini.kafka.home}. */
public final class Home {
    private Home() {}

    /** The folder of the launcher. */
    public static Path folder() {
        return Path.of(System.getProperty("mini.kafka.home", "."))
                .toAbsolutePath()
                .normalize();
    }

    /** The {@code java} command of this process. It starts all other processes too. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The class path of this process. The other processes use it too. */
    public static String classPath() {
        return System.getProperty("java.class.path");
    }
}
