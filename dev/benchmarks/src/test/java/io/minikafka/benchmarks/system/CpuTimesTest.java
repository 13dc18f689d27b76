package io.minikafka.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class CpuTimesTest {
    @TempDir
    private Path proc;

    @Test
    void theShareCountsOnlyTheTimeBetweenTwoMomentsAlsoIfThreadsAndProcessesComeAndGo() throws IOException {
        write("1", "java", 9000);
        write("1/task/2", "C2 CompilerThre", 3000);
        write("1/task/3", "C2 CompilerThre", 2000);
        CpuTimes before = CpuTimes.of(proc, List.of(1L));

        write("1", "java", 9600);
        write("1/task/2", "C2 CompilerThre", 3100);
        Files.delete(proc.resolve("1/task/3/stat"));
        write("1/task/4", "event loop (1)", 500);
        write("5", "java", 400);
        write("5/task/6", "C1 CompilerThre", 150);
        CpuTimes after = CpuTimes.of(proc, List.of(1L, 5L, 7L));

        assertThat(after.compilerShareSince(before)).isCloseTo(0.25, within(1e-9));
        assertThat(after.compilerShareSince(after)).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCompilersOfThisJavaAreFound() {
        CpuTimes own = CpuTimes.of(List.of(ProcessHandle.current().pid()));

        assertThat(own.compilerShareSince(CpuTimes.of(List.of()))).isStrictlyBetween(0.0, 1.0);
    }

    private void write(String folder, String name, int ticks) throws IOException {
        Files.writeString(
                Files.createDirectories(proc.resolve(folder)).resolve("stat"),
                "1 (" + name + ") S 0 0 0 0 0 0 0 0 0 0 " + (ticks - 10) + " 10 0 0 20 0");
    }
}
