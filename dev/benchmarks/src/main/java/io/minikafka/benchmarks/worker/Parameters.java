package io.minikafka.benchmarks.worker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;

/** The parameters of a task. A missing parameter is a bug in the benchmark and fails the run. */
final class Parameters {
    private final JsonNode task;

    Parameters(JsonNode task) {
        this.task = task;
    }

    String text(String name) {
        return task.required(name).asText();
    }

    int number(String name) {
        return task.required(name).asInt();
    }

    String address() {
        return text("address");
    }

    int port() {
        return Integer.parseInt(address().substring(address().indexOf(':') + 1));
    }

    String topic() {
        return text("topic");
    }

    Map<String, String> map(String name) {
        Map<String, String> map = new HashMap<>();
        task.path(name)
                .properties()
                .forEach(entry -> map.put(entry.getKey(), entry.getValue().asText()));
        return map;
    }

    /** Starts a stopwatch for the duration of the run. */
    Stopwatch seconds() {
        return new Stopwatch(number("seconds"));
    }

    /** The values for the records that the task writes. */
    Values values() {
        return Values.of(text("values"));
    }
}
