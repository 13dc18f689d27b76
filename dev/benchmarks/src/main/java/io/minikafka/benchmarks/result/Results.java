package io.minikafka.benchmarks.result;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The results of one run of the set, in one JSON file. The first entry says what that run was: commit, machine and versions.
 * {@link #refusal} keeps later runs from mixing other figures into it.
 */
public final class Results {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The results of one benchmark, with the date, the number and duration of the runs, the machine and the versions.
     *
     * @param warmUp the rule of the warm-up, in the words of the page
     */
    public record Entry(
            String measuredAt,
            int runs,
            int seconds,
            String warmUp,
            Map<String, String> machine,
            List<Measurement> measurements) {
        /** Whether both were measured at the same commit, on the same machine, and with equally long runs. */
        public boolean hasConditionsOf(Entry other) {
            return seconds == other.seconds && machine.equals(other.machine);
        }
    }

    private final Path file;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private Results(Path file) {
        this.file = file;
    }

    /** Begins a new run. Its first result replaces the file. */
    public static Results empty(Path file) {
        return new Results(file);
    }

    /** Reads the file if it exists. */
    public static Results load(Path file) throws IOException {
        Results results = new Results(file);
        if (Files.exists(file)) {
            results.entries.putAll(JSON.readValue(
                    file.toFile(),
                    JSON.getTypeFactory().constructMapType(LinkedHashMap.class, String.class, Entry.class)));
        }
        return results;
    }

    /** The results by the name of the benchmark. */
    public Map<String, Entry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** The entry whose conditions are those of the whole run. */
    public Optional<Entry> first() {
        return entries.values().stream().findFirst();
    }

    /**
     * Says why the result of a single benchmark must not be stored. It may if it has the conditions of the run. It also may if
     * the run did not measure that benchmark, and it has the same processors; the page then names what differs. It never may with
     * fewer runs, or after another kind of warm-up.
     */
    public Optional<String> refusal(String benchmark, Entry entry) {
        if (first().isEmpty()) {
            return Optional.of("there is no run of the whole set yet");
        }
        Entry run = first().get();
        if (!entry.warmUp.equals(run.warmUp)) {
            return Optional.of("it was measured with another warm-up, so only a run of the whole set replaces it");
        }
        int fewestRuns = entries.containsKey(benchmark)
                ? entries.get(benchmark).runs
                : entries.values().stream().mapToInt(Entry::runs).min().orElseThrow();
        if (entry.runs < fewestRuns) {
            return Optional.of("its figures have " + fewestRuns + " runs");
        }
        if (entry.hasConditionsOf(run)) {
            return Optional.empty();
        }
        if (entries.containsKey(benchmark) && entries.get(benchmark).hasConditionsOf(run)) {
            return Optional.of("it has " + benchmark + " from a run with another commit, machine or duration");
        }
        if (!Objects.equals(entry.machine.get("CPU"), run.machine.get("CPU"))) {
            return Optional.of("it was measured on " + run.machine.get("CPU"));
        }
        return Optional.empty();
    }

    /** Replaces the earlier results of the benchmark, and writes the file. */
    public void put(String benchmark, Entry entry) throws IOException {
        entries.put(benchmark, entry);
        Files.createDirectories(file.getParent());
        Path written = file.resolveSibling(file.getFileName() + ".new");
        JSON.writerWithDefaultPrettyPrinter().writeValue(written.toFile(), entries);
        Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
