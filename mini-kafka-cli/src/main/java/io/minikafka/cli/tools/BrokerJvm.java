package io.minikafka.cli.tools;

import io.minikafka.cli.failure.CliException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The options of Java for the brokers that commands start. They are those of the launcher. */
public final class BrokerJvm {
    private static final String FILE = "config/broker-jvm.options";

    private BrokerJvm() {}

    /** For a broker's jar in the archive, in the launcher's folder or in its module. Elsewhere, only the heap is limited. */
    public static String options(Path jar) {
        Path folder = jar.toAbsolutePath().getParent();
        return Stream.of(folder.resolve("../" + FILE), folder.resolve("../../" + FILE))
                .filter(Files::isReadable)
                .map(file -> "@" + file)
                .findFirst()
                .orElse("-Xmx256m");
    }

    /**
     * Java ignores an archive that does not fit, and these options keep it silent about that.
     *
     * @param archive the ahead-of-time cache of the launcher; empty if there is none
     */
    public static List<String> using(String archive) {
        return archive.isEmpty()
                ? List.of()
                : List.of("-XX:AOTCache=" + archive, "-Xlog:disable", "-Xlog:all=error,cds*=off,aot*=off:stderr");
    }

    /** For brokers that share a machine. The optimizing compiler would take half of their time at first, so it is off by default. */
    public static List<String> localCompiler(Map<String, String> environment) {
        String jit = environment.getOrDefault("MINI_KAFKA_JIT", "");
        return switch (jit) {
            case "", "quick" -> List.of("-XX:TieredStopAtLevel=1");
            case "full" -> List.of();
            default -> throw CliException.failed("MINI_KAFKA_JIT is " + jit, "set it to quick or full");
        };
    }
}
