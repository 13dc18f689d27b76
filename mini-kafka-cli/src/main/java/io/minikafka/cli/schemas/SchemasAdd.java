package io.minikafka.cli.schemas;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Choice;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code schemas add}. */
@Command(
        name = "add",
        description = {
            "Adds a schema as the next version of a subject, if it is compatible. The subjects of a topic are TOPIC-value and TOPIC-key.",
            "An import in a .proto file is resolved from --reference, else from the directories of "
                    + "--proto-path, else from the latest version of the subject that has the import's name."
        },
        footer = "Example: mini-kafka schemas add orders-value order.avsc")
public final class SchemasAdd extends ClientCommand {
    private static final Map<String, SchemaType> ENDINGS =
            Map.of("avsc", SchemaType.AVRO, "proto", SchemaType.PROTOBUF, "json", SchemaType.JSON);
    private static final Pattern REFERENCE = Pattern.compile("([^=]+)=(.+):([^:]+)");

    private static final Pattern KEYWORD = Pattern.compile(
            "\"(\\$\\w+|type|properties|required|items|enum|const|(all|any|one)Of|not|if|pattern|(min|max)imum)\"\\s*:");

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Parameters(index = "1", paramLabel = "FILE", description = "The file with the schema; - is standard input.")
    private String file;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "avro, protobuf or json. Default: chosen by the file extension .avsc, .proto or .json.")
    private String type;

    @Option(
            names = "--reference",
            paramLabel = "NAME=SUBJECT:VERSION",
            description =
                    "A schema that this one uses. NAME is the full name of the Avro type, the file in the import, or the address in the $ref. VERSION may be latest. May be repeated.")
    private List<String> references = List.of();

    @Option(
            names = {"-I", "--proto-path"},
            paramLabel = "DIRECTORY",
            description = "Directory in which to find the imports of a .proto file, as for protoc. Each imported file "
                    + "is registered under the subject that has the import's name, unless it is already there. May "
                    + "be repeated.")
    private List<Path> directories = List.of();

    @Option(
            names = "--check",
            description =
                    "Only tests whether the schema and its imports are valid and compatible, and adds nothing; the exit code is 1 if not.")
    private boolean check;

    @Override
    public Integer call() throws IOException {
        Versions.checked(subject);
        Schema schema = new Schema(
                type(),
                InputFile.read(streams, file, UserText.MAX_BYTES),
                references.stream().map(SchemasAdd::reference).toList());
        if (schema.type != SchemaType.PROTOBUF && !directories.isEmpty()) {
            throw CliException.usage(
                    "--proto-path is for Protobuf, and the schema is " + schema.type,
                    "--reference names the schemas that it uses");
        }
        ProtoPath path = new ProtoPath(streams, directories);
        try (Session session = new Session(common)) {
            if (schema.type == SchemaType.JSON && looksLikeARecord(schema.text)) {
                streams.note(
                        "mini-kafka schemas add: " + InputFile.name(file)
                                + " has no keyword such as type or properties, so it may be a sample record and no JSON Schema");
            }
            int status = schema.type == SchemaType.PROTOBUF
                    ? withImports(session, schema, path)
                    : check
                            ? report(session.get(session.admin().schemas().checkSchema(subject, schema)), List.of())
                            : add(session, schema, List.of());
            warnIfTopic(session);
            return status;
        } catch (CliException e) {
            if (e.hasCode(ErrorCode.INVALID_SCHEMA)) {
                throw e.withNext(advice(schema));
            }
            throw e;
        }
    }

    private String advice(Schema schema) {
        boolean mayLackReference = switch (schema.type) {
            case PROTOBUF -> schema.text.contains("import");
            case JSON -> schema.text.contains("\"$ref\"");
            case AVRO -> !schema.text.contains("\"properties\""); // which is a keyword of JSON Schema
        };
        if (mayLackReference) {
            return "if it uses another schema, --reference NAME=SUBJECT:VERSION names one that was added before";
        }
        return type != null || schema.type == SchemaType.PROTOBUF // only the two formats in JSON get mixed up
                ? ""
                : file + " was read as " + schema.type + " because of its ending; --type chooses another";
    }

    /** JSON Schema ignores unknown keywords, so nearly any object is a schema. */
    private static boolean looksLikeARecord(String text) {
        return text.contains(":") && !KEYWORD.matcher(text).find();
    }

    private void warnIfTopic(Session session) {
        if (subject.endsWith("-value") || subject.endsWith("-key")) {
            return;
        }
        // The list needs no permission, whereas a question about one name may be refused and audited.
        boolean isTopic = session.admin()
                .listTopics()
                .handle((topics, failure) -> failure == null
                        && topics.stream().anyMatch(topic -> topic.name().equals(subject)))
                .join();
        if (isTopic) {
            streams.note("mini-kafka schemas add: the topic " + subject
                    + " does not use the subject of its own name; did you mean " + subject + "-value?");
        }
    }

    private int withImports(Session session, Schema schema, ProtoPath path) throws IOException {
        ProtoImports imports = new ProtoImports(session, path);
        ProtoImports.Import main =
                imports.resolve(subject, new ProtoFile(InputFile.name(file), schema.text), schema.references);
        if (check) {
            List<String> reasons = imports.check(main);
            imports.found().forEach(this::show);
            return report(reasons, imports.found());
        }
        List<String> reasons = imports.isAllStored() ? List.of() : imports.check(main);
        if (!reasons.isEmpty()) {
            throw CliException.failed(
                    "the schema is not compatible with " + subject + ", and nothing was added: "
                            + String.join("; ", reasons),
                    "");
        }
        imports.register(this::show);
        return add(session, main.schema(), imports.found());
    }

    /** With --json the result has the imports, but a failure would hide those that were added before it. */
    private void show(ProtoImports.Import one) {
        if (!common.json()) {
            streams.say(one.describe());
        } else if (!check && one.isNew()) {
            streams.note("mini-kafka schemas add: " + one.describe());
        }
    }

    private void printJson(JsonObject result, List<ProtoImports.Import> imports) {
        streams.out()
                .json(
                        imports.isEmpty()
                                ? result
                                : result.with(
                                        "imports",
                                        imports.stream()
                                                .map(ProtoImports.Import::json)
                                                .toList()));
    }

    private int add(Session session, Schema schema, List<ProtoImports.Import> imports) {
        SchemaVersion added = session.get(session.admin().schemas().registerSchema(subject, schema));
        if (common.json()) {
            printJson(Session.object(Json.text(added)), imports);
        } else {
            streams.say("the schema is version " + added.version + " of " + subject + ", with id " + added.id);
        }
        return ExitCode.OK;
    }

    private int report(List<String> reasons, List<ProtoImports.Import> imports) {
        if (common.json()) {
            printJson(
                    JsonObject.EMPTY
                            .with("subject", subject)
                            .with("compatible", reasons.isEmpty())
                            .with("reasons", reasons),
                    imports);
        } else {
            streams.say("the schema is " + (reasons.isEmpty() ? "" : "not ") + "compatible with " + subject);
            reasons.forEach(reason -> streams.say("  " + reason));
        }
        return reasons.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private SchemaType type() {
        if (type != null) {
            return Choice.of("--type", type, SchemaType.class, "");
        }
        SchemaType byEnding =
                ENDINGS.get(file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
        if (byEnding == null) {
            throw CliException.usage("'" + file + "' does not end in .avsc, .proto or .json", "--type says what it is");
        }
        return byEnding;
    }

    private static SchemaReference reference(String typed) {
        Matcher parts = REFERENCE.matcher(typed);
        if (!parts.matches()) {
            throw CliException.usage(
                    "--reference: '" + typed + "' is not NAME=SUBJECT:VERSION", "for example money.proto=money:1");
        }
        return new SchemaReference(parts.group(1), parts.group(2), Versions.number(parts.group(3)));
    }
}
