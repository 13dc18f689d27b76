package io.minikafka.cli.setup;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.cli.terminal.SafeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One difference between the file and the cluster, and the requests that remove it.
 *
 * @param kind such as "topic"
 * @param loss what cannot be undone; the change then needs confirmation
 */
record Change(Action action, String kind, String name, List<Field> fields, Optional<String> loss, Runnable requests) {
    enum Action {
        CREATE,
        UPDATE,
        DELETE
    }

    /** @param before empty text if there was no value */
    record Field(String name, String before, String after) {}

    static Change create(String kind, String name, List<Field> fields, Runnable requests) {
        List<Field> values = fields.stream()
                .map(field -> new Field(field.name, "", field.after))
                .toList();
        return new Change(Action.CREATE, kind, name, values, Optional.empty(), requests);
    }

    static Change update(String kind, String name, List<Field> fields, Runnable requests) {
        return new Change(Action.UPDATE, kind, name, fields, Optional.empty(), requests);
    }

    static Change delete(String kind, String name, Runnable requests) {
        return new Change(Action.DELETE, kind, name, List.of(), Optional.empty(), requests);
    }

    Change withLoss(Optional<String> what) {
        return new Change(action, kind, name, fields, what, requests);
    }

    boolean needsConfirmation() {
        return action == Action.DELETE || loss.isPresent();
    }

    String title() {
        return Setup.word(action) + " " + kind + " " + name;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(title()));
        fields.forEach(field -> lines.add(
                "  " + field.name + ": " + (field.before.isEmpty() ? "" : field.before + " -> ") + field.after));
        loss.ifPresent(what -> lines.add("  ! " + what));
        return lines.stream().map(SafeText::of).toList();
    }

    void write(JsonGenerator out, boolean dryRun) throws IOException {
        out.writeStartObject();
        out.writeStringField("action", Setup.word(action));
        out.writeStringField("kind", kind);
        out.writeStringField("name", name);
        out.writeObjectFieldStart("fields");
        for (Field field : fields) {
            out.writeObjectFieldStart(field.name);
            out.writeStringField("before", field.before.isEmpty() ? null : field.before);
            out.writeStringField("after", field.after);
            out.writeEndObject();
        }
        out.writeEndObject();
        out.writeBooleanField("needsConfirmation", needsConfirmation());
        out.writeBooleanField("dryRun", dryRun);
        out.writeEndObject();
    }
}
