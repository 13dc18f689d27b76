package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Output;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All that a registry holds. As text it has one JSON object on each line: a version, or settings.
 *
 * @param versions a guid is empty if the registry has none
 * @param settings by subject; the global ones under the empty name
 */
record Export(List<SchemaVersion> versions, Map<String, SubjectSettings> settings) {
    static final int MAX_BYTES = 128 << 20;

    static Export of(Session session) {
        SchemaAdmin registry = session.admin().schemas();
        return new Export(
                session.get(registry.listSchemas(SchemaOption.DELETED)).stream()
                        .map(listed -> Versions.get(
                                session, listed.subject, listed.version)) // all texts may not fit into one answer
                        .toList(),
                session.get(registry.describeSubjects()));
    }

    static Export parse(String name, String text) {
        Export export = new Export(new ArrayList<>(), new TreeMap<>());
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    export.add(Json.readObject("object", lines.get(i).getBytes(StandardCharsets.UTF_8)));
                }
            } catch (BrokerException e) {
                throw new CliException(
                        ExitCode.USAGE,
                        name + ", line " + (i + 1) + ": " + e.getMessage().replace("(line 1, ", "(")
                                + "; nothing was changed",
                        "mini-kafka schemas export writes such a file, with one object on each line",
                        e);
            }
        }
        return export;
    }

    private void add(JsonObject line) {
        if (line.has("schema") || SubjectSettings.read(line).equals(SubjectSettings.NONE)) {
            versions.add(version(line));
        } else {
            settings.put(line.string("subject", ""), SubjectSettings.read(line));
        }
    }

    /** Reads a version as the REST API has it, too. */
    static SchemaVersion version(JsonObject in) {
        for (String contract : List.of("metadata", "ruleSet")) {
            if (!in.isBlank(contract)) {
                throw in.wrong(
                        contract, "none; data contracts are not supported, and to drop one could turn off encryption");
            }
        }
        if (in.string("subject").isEmpty()) {
            throw in.wrong("subject", "a name");
        }
        return new SchemaVersion(
                        in.string("subject"),
                        in.int32("version", 1, Integer.MAX_VALUE),
                        in.int32("id", 0, Integer.MAX_VALUE),
                        in.string("guid", ""),
                        in.bool("deleted", false),
                        Schema.read(in))
                .withDeclaredIndexes(in.bool("declaredIndexes", false)); // the exports of release 8d47a080 lack it
    }

    Set<String> subjectsWithVersions() {
        return versions.stream().map(one -> one.subject).collect(Collectors.toSet());
    }

    void printTo(Output out) {
        versions.forEach(out::json);
        settings.forEach((subject, own) -> out.json(line(subject, own)));
    }

    static Json.Writer line(String subject, SubjectSettings settings) {
        return subject.isEmpty()
                ? settings
                : Session.object(Json.text(settings)).with("subject", subject);
    }

    static String describe(String subject, SubjectSettings settings) {
        return (subject.isEmpty() ? "global settings" : subject) + ":"
                + settings.compatibility.map(level -> " compatibility=" + level).orElse("")
                + settings.policy.map(policy -> " policy=" + policy).orElse("")
                + settings.mode.map(mode -> " mode=" + mode).orElse("")
                + settings.normalize.map(normalize -> " normalize=" + normalize).orElse("");
    }
}
