package io.minikafka.cli.tools;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.common.config.NativeExecutable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The runnable jar of the broker, or the broker in the native executable. Runs as a process with the same standard streams. */
public final class BrokerJar {
    private static final String NAME = "mini-kafka-broker.jar";

    private final Path java;
    private final Path jar;

    private BrokerJar(Path java, Path jar) {
        this.java = java;
        this.jar = jar;
    }

    /** Finds it next to the jar of this program, where the launcher puts it, or in its module, where Maven builds it. */
    public static BrokerJar beside(Path java, String classPath) {
        Path folder = Path.of(classPath).toAbsolutePath().getParent();
        Path beside = folder.resolve(NAME);
        Path built =
                folder.resolve("../../mini-kafka-broker/target").normalize().resolve(NAME);
        return new BrokerJar(java, Files.exists(beside) ? beside : built);
    }

    /** Returns its exit status. */
    public int run(List<String> args) throws IOException, InterruptedException {
        return new ProcessBuilder(command(List.of(), args)).inheritIO().start().waitFor();
    }

    /** As {@link #run}, for a command that is only this program. A signal to this process stops the program too. */
    int forward(List<String> args, Interrupts interrupts) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command(List.of(), args)).inheritIO().start();
        interrupts.on(() -> {
            if (process.supportsNormalTermination()) { // on Windows it would be killed, and Ctrl-C has reached it
                process.destroy();
            }
        });
        return process.waitFor();
    }

    /**
     * Starts it so that Ctrl-C in the terminal does not reach it: whoever started it stops it. Windows has no shell for that.
     *
     * @param jvmOptions further ones of its virtual machine
     * @param log gets its standard error
     */
    public Process startBehindTerminal(List<String> jvmOptions, List<String> args, Path log) throws IOException {
        List<String> command = new ArrayList<>();
        if (File.separatorChar == '/') {
            command.addAll(List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
        }
        command.addAll(command(jvmOptions, args));
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    private List<String> command(List<String> jvmOptions, List<String> args) {
        List<String> command = new ArrayList<>(NativeExecutable.path()
                .map(executable -> List.of(executable, "broker"))
                .orElseGet(() -> onJava(jvmOptions)));
        command.addAll(args);
        return command;
    }

    private List<String> onJava(List<String> jvmOptions) {
        if (!Files.exists(jar)) {
            throw CliException.failed("there is no " + jar, "./mini-kafka builds it, or mvn -B package");
        }
        List<String> command = new ArrayList<>(List.of(java.toString(), BrokerJvm.options(jar)));
        command.addAll(jvmOptions);
        command.addAll(List.of("-jar", jar.toString()));
        return command;
    }
}
