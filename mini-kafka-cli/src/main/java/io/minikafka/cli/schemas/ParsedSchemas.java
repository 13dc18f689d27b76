package io.minikafka.cli.schemas;

import io.minikafka.admin.SchemaAdmin;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaVersion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Gets schemas from the registry, and parses them in this process. Loads the formats when it has found the first one. */
public final class ParsedSchemas {
    /** The topic of the registry. A cluster creates it at the first request about schemas, so who only looks asks for it first. */
    public static final String TOPIC = "__schemas";

    private final Session session;
    private Formats formats; // null until a schema is found

    public ParsedSchemas(Session session) {
        this.session = session;
    }

    /** A schema that can decode and encode. */
    public record Found(int id, ParsedSchema schema) {}

    /** Empty if the registry has no such schema, or this user may not see it. */
    public Optional<Found> find(SchemaId id) {
        SchemaAdmin registry = session.admin().schemas();
        try {
            return session.getIfAllowed(id.guid()
                            .map(guid -> registry.getSchemaByGuid(guid.toString()))
                            .orElseGet(() -> registry.getSchemaById(id.id())))
                    .map(this::parse);
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public Found latest(String subject) {
        return parse(Versions.get(session, subject, SchemaVersion.LATEST));
    }

    Found parse(SchemaVersion version) {
        if (formats == null) {
            formats = Formats.load();
        }
        Map<String, ParsedSchema> needed = new HashMap<>();
        if (!version.schema.references.isEmpty()) {
            for (SchemaVersion other : session.get(session.admin().schemas().getReferencedSchemas(version.id))) {
                needed.put(Versions.name(other.subject, other.version), parse(other.schema, needed));
            }
        }
        return new Found(version.id, parse(version.schema, needed));
    }

    private ParsedSchema parse(Schema schema, Map<String, ParsedSchema> needed) {
        Map<String, ParsedSchema> references = new LinkedHashMap<>();
        schema.references.forEach(to -> references.put(to.name, needed.get(Versions.name(to.subject, to.version))));
        return formats.parse(schema.type, schema.text, references);
    }
}
