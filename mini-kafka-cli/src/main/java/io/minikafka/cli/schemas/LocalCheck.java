package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.DescribeSubjects;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Compatibility;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.schema.SubjectSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks a {@code .proto} file in this process, because the registry cannot check one whose imports it does not have yet. */
final class LocalCheck {
    private final Session session;
    private final Map<String, ParsedSchema> parsed = new HashMap<>(); // by subject and version
    private Formats formats; // null until a file is checked

    LocalCheck(Session session) {
        this.session = session;
    }

    ParsedSchema parseStored(String subject, int version) {
        String name = Versions.name(subject, version);
        if (!parsed.containsKey(name)) {
            Schema schema = Versions.get(session, subject, version).schema;
            Map<String, ParsedSchema> references = new LinkedHashMap<>();
            schema.references.forEach(to -> references.put(to.name, parseStored(to.subject, to.version)));
            parsed.put(name, formats().parse(schema.type, schema.text, references));
        }
        return parsed.get(name);
    }

    /** @throws FormatException if the registry would refuse the text as a new schema */
    ParsedSchema parseNew(String text, Map<String, ParsedSchema> references) {
        ParsedSchema schema = formats().parse(SchemaType.PROTOBUF, text, references);
        if (!schema.violations().isEmpty()) {
            throw new FormatException(schema.violations().get(0));
        }
        return schema;
    }

    /** Returns the reasons of the latest version of the subject that has any. */
    List<String> whyNotCompatible(String subject, ParsedSchema schema) {
        List<SchemaVersion> versions = Versions.ifFound(
                        session, session.admin().schemas().listSchemas(subject))
                .orElse(List.of());
        Compatibility level = level(subject);
        int first = level.name().endsWith("_TRANSITIVE") ? 0 : Math.max(0, versions.size() - 1);
        List<String> reasons = new ArrayList<>();
        for (int i = versions.size() - 1; level != Compatibility.NONE && i >= first && reasons.isEmpty(); i--) {
            int number = versions.get(i).version;
            ParsedSchema old = parseStored(subject, number);
            if (!level.name().startsWith("FORWARD")) {
                schema.whyNotReads(old).forEach(why -> reasons.add("it cannot read version " + number + ": " + why));
            }
            if (!level.name().startsWith("BACKWARD")) {
                old.whyNotReads(schema).forEach(why -> reasons.add("version " + number + " cannot read it: " + why));
            }
        }
        return reasons;
    }

    private Formats formats() {
        if (formats == null) {
            formats = Formats.load();
        }
        return formats;
    }

    private Compatibility level(String subject) {
        DescribeSubjects.Result described = session.call(new DescribeSubjects.Request(subject));
        return described
                .subjects
                .getOrDefault(subject, SubjectSettings.NONE)
                .compatibility
                .or(() -> described.global.compatibility)
                .orElseThrow();
    }
}
