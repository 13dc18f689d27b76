package io.minikafka.cli.setup;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.api.Lists;
import io.minikafka.common.text.Phrases;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One difference between the file and the cluster, and the requests that remove it.
 *
 * @param kind such as "topic"
 * @param risks why a person should confirm it
 * @param effects what it means for records, jobs and users
 */
record Change(
        Action action,
        String kind,
        String name,
        List<Field> fields,
        Set<Risk> risks,
        List<String> effects,
        Runnable requests) {
    private static final int MAX_SHOWN_EFFECTS = 20;

    enum Action {
        CREATE,
        UPDATE,
        DELETE
    }

    enum Risk {
        DATA("can delete data"),
        ACCESS("can change who has access"),
        EXPIRY("can let jobs expire"),
        KEYS("can move keys to other partitions"),
        QUOTA("can lift a limit");

        final String text;

        Risk(String text) {
            this.text = text;
        }
    }

    /** @param before empty text if there was no value */
    record Field(String name, String before, String after) {}

    static Change create(String kind, String name, List<Field> fields, Runnable requests) {
        List<Field> values = fields.stream()
                .map(field -> new Field(field.name, "", field.after))
                .toList();
        return new Change(Action.CREATE, kind, name, values, Set.of(), List.of(), requests);
    }

    static Change update(String kind, String name, List<Field> fields, Runnable requests) {
        return new Change(Action.UPDATE, kind, name, fields, Set.of(), List.of(), requests);
    }

    static Change delete(String kind, String name, Risk risk, Runnable requests) {
        return new Change(Action.DELETE, kind, name, List.of(), Set.of(risk), List.of(), requests);
    }

    Change withEffects(List<String> more) {
        List<String> all = Stream.concat(effects.stream(), more.stream()).toList();
        return new Change(action, kind, name, fields, risks, all, requests);
    }

    /** The change has this risk unless there are no such effects. */
    Change withRisk(Risk risk, List<String> more) {
        Set<Risk> all = EnumSet.of(risk);
        all.addAll(risks);
        return more.isEmpty() ? this : new Change(action, kind, name, fields, all, effects, requests).withEffects(more);
    }

    /** Whether a script needs {@code --yes}. */
    boolean needsConfirmation() {
        return !risks.isEmpty();
    }

    String title() {
        return Phrases.word(action) + " " + kind + " " + name;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(title()));
        fields.forEach(field -> lines.add(
                "  " + field.name + ": " + (field.before.isEmpty() ? "" : field.before + " -> ") + field.after));
        shownEffects().forEach(what -> lines.add("  ! " + what));
        return lines.stream().map(SafeText::of).toList();
    }

    private Stream<String> shownEffects() {
        int more = effects.size() - MAX_SHOWN_EFFECTS;
        return Stream.concat(
                effects.stream().limit(MAX_SHOWN_EFFECTS),
                more > 0 ? Stream.of("--json shows " + Amount.count(more, "further effect")) : Stream.empty());
    }

    void writeFields(JsonGenerator out, String clusterId, boolean dryRun) throws IOException {
        out.writeStringField("action", Phrases.word(action));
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
        Lists.writeStrings(out, "effects", effects);
        out.writeStringField("clusterId", clusterId);
    }
}
