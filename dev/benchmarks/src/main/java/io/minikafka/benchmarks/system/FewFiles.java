package io.minikafka.benchmarks.system;

import java.nio.file.Path;

/** Starts Mini Kafka by its launcher, with a limit of open files that Java cannot raise. */
public final class FewFiles {
    private FewFiles() {}

    /** Does not wait until the broker is ready. */
    public static Server start(Path folder, int openFiles) {
        int port = Ports.free();
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -n " + openFiles + " && exec \"$0\" broker --broker-id 1 --port " + port + " --data-dir \"$1\"",
                Home.folder().resolve("mini-kafka").toString(),
                folder.resolve("data").toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return new Server(builder, port, folder.resolve("data.log"));
    }
}
