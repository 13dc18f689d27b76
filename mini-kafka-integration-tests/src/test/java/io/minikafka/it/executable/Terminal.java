package io.minikafka.it.executable;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.Executable;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A shell in a folder, on a system without Java. There, {@code $MK} is the executable. */
record Terminal(Path folder, String bootstrap) {
    Ran run(String script) throws IOException, InterruptedException {
        Path out = Files.createTempFile(folder, "out", ".txt");
        Path err = Files.createTempFile(folder, "err", ".txt");
        Process process = start(script, out, err);
        try {
            return new Ran(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            kill(process);
        }
    }

    /** Returns the standard output of a script that has to succeed. */
    String output(String script) throws IOException, InterruptedException {
        Ran ran = run(script);
        assertThat(ran.status()).as("%s: %s", script, ran).isZero();
        return ran.out();
    }

    Process start(String script, Path out, Path err) throws IOException {
        List<String> command = new ArrayList<>(List.of(Executable.command().get(0)));
        command.addAll(List.of("sh", "-ec", script));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("MK", Executable.file().orElseThrow().toString());
        builder.environment().put("MINI_KAFKA_BOOTSTRAP", bootstrap);
        builder.environment().put("MINI_KAFKA_OPTS", "-Duser.home=" + folder);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
