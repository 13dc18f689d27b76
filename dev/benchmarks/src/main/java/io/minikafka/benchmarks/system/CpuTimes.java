package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The CPU seconds of some processes and of their JIT compilers at one moment. Each thread has its own entry, because Java ends the compiler
 * threads that it does not need.
 */
public record CpuTimes(Map<Path, Double> processes, Map<Path, Double> compilerThreads) {
    /** Linux keeps 15 characters of a thread's name. */
    private static final Pattern COMPILER = Pattern.compile("\\(C[12] CompilerThre\\)");

    public static CpuTimes of(List<Long> pids) {
        return of(Path.of("/proc"), pids);
    }

    static CpuTimes of(Path proc, List<Long> pids) {
        Map<Path, Double> processes = new HashMap<>();
        Map<Path, Double> compilers = new HashMap<>();
        for (long pid : pids) {
            Path process = proc.resolve(Long.toString(pid));
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
                processes.put(process, ProcessFigures.cpuSecondsIn(Files.readString(process.resolve("stat"))));
                threads.forEach(thread -> addIfCompiler(thread, compilers));
            } catch (IOException ended) {
                processes.remove(process);
            }
        }
        return new CpuTimes(processes, compilers);
    }

    private static void addIfCompiler(Path thread, Map<Path, Double> compilers) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            if (COMPILER.matcher(stat).find()) {
                compilers.put(thread, ProcessFigures.cpuSecondsIn(stat));
            }
        } catch (IOException ended) {
            // a thread may end while its process is read
        }
    }

    /** The compilers' share of the CPU time since an earlier moment, from 0 to 1. It is 0 if no time was used. */
    public double compilerShareSince(CpuTimes earlier) {
        double all = growth(earlier.processes, processes);
        return all == 0 ? 0 : growth(earlier.compilerThreads, compilerThreads) / all;
    }

    private static double growth(Map<Path, Double> before, Map<Path, Double> after) {
        return after.entrySet().stream()
                .mapToDouble(entry -> entry.getValue() - before.getOrDefault(entry.getKey(), 0.0))
                .sum();
    }
}
