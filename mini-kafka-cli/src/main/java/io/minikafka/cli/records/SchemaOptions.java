package io.minikafka.cli.records;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.schemas.ParsedSchemas;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.formats.FieldKind;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import io.minikafka.common.text.UserText;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options with which {@code produce} encodes keys and values that are given as JSON. */
final class SchemaOptions {
    /** How many messages of a Protobuf schema are tried for a value that the chosen one refuses. */
    private static final int MAX_TRIED_MESSAGES = 100;

    @Option(
            names = "--schema",
            description =
                    "Reads each value as JSON, and encodes it with the latest schema of TOPIC-value. The values may take several lines, or be in an array.")
    private boolean value;

    @Option(
            names = "--key-schema",
            description = "Reads each key as JSON, and encodes it with the latest schema of TOPIC-key. A string must be"
                    + " in quotes.")
    private boolean key;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            defaultValue = "",
            description = "The Protobuf message of the values. Default: the first of the schema.")
    private String message;

    @Option(
            names = "--key-message",
            paramLabel = "NAME",
            defaultValue = "",
            description = "The Protobuf message of the keys. Default: the first of the schema.")
    private String keyMessage;

    private Encoder values; // null until the schemas are known
    private Encoder keys; // the same

    /** @param found null to leave the bytes as they are */
    private record Encoder(WireFormat part, String subject, ParsedSchemas.Found found, String message) {
        byte[] encode(byte[] json, RecordSource.Place place) {
            if (found == null || json == null) {
                return json;
            }
            try {
                if (!UserText.isUtf8Text(json)) {
                    throw new FormatException("its " + part.name().toLowerCase(Locale.ROOT)
                            + " is binary data, or text that is not UTF-8");
                }
                return WireFormat.write(
                        found.id(), found.schema().encode(new String(json, StandardCharsets.UTF_8), message));
            } catch (FormatException e) {
                throw CliException.usage(
                        place + " does not fit " + subject + ": " + e.getMessage(),
                        advice(new String(json, StandardCharsets.UTF_8)));
            }
        }

        boolean fits(String json, String asMessage) {
            try {
                found.schema().encode(json, asMessage);
                return true;
            } catch (FormatException e) {
                return false;
            }
        }

        private String advice(String json) {
            String show = "mini-kafka schemas show " + subject + " prints the schema";
            List<String> messages = found.schema().messageNames();
            if (messages.size() < (message.isEmpty() ? 2 : 1)) {
                return show;
            }
            String option = part == WireFormat.KEY ? "--key-message" : "--message";
            return messages.stream()
                    .limit(MAX_TRIED_MESSAGES)
                    .filter(other -> fits(json, other))
                    .findFirst()
                    .map(other -> "it would fit with " + option + " " + other)
                    .orElse(option + " chooses the message, and " + show);
        }

        /** Readers would believe such a header, and not the new prefix. */
        boolean replaces(Header header) {
            return found != null && header.key().equals(part.headerName());
        }
    }

    /** The fields of {@code consume --json} that are encoded in place of the stored bytes. */
    Set<String> decodedFields() {
        return key && value
                ? Set.of("keyAsJson", "valueAsJson")
                : key ? Set.of("keyAsJson") : value ? Set.of("valueAsJson") : Set.of();
    }

    boolean encodesValues() {
        return value;
    }

    /** Only for a reader that {@link #encoding} has returned. */
    ParsedSchema valueSchema() {
        return values.found.schema();
    }

    /** Whether the JSON is a value of the schema. Only for a reader that {@link #encoding} has returned. */
    boolean fitsValue(String json) {
        return values.fits(json, message);
    }

    /** Empty without a schema. Only for a reader that {@link #encoding} has returned. */
    Set<FieldKind> fieldKinds(String field) {
        return value ? valueSchema().fieldKinds(field, message) : Set.of();
    }

    /** The text of a field as a key: in quotes if a schema takes it as a string. Only for a reader that {@link #encoding} has returned. */
    String asKey(String text) {
        if (!key) {
            return text;
        }
        String quoted = '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
        return keys.fits(quoted, keyMessage) ? quoted : text;
    }

    /** Gets the schemas from the registry, if any is needed. */
    InputFormat.Reader encoding(InputFormat.Reader reader, CommonOptions common, String topic, InputWarnings warnings) {
        if ((!message.isEmpty() && !value) || (!keyMessage.isEmpty() && !key)) {
            throw CliException.usage("--message needs --schema, and --key-message needs --key-schema", "");
        }
        if (!key && !value) {
            return reader;
        }
        try (Session session = new Session(common, AclOperation.WRITE)) {
            ParsedSchemas schemas = new ParsedSchemas(session);
            keys = encoder(WireFormat.KEY, topic + "-key", key ? schemas : null, keyMessage, warnings);
            values = encoder(WireFormat.VALUE, topic + "-value", value ? schemas : null, message, warnings);
            return (name, bytes) -> new Encoded(reader.open(name, bytes), keys, values);
        }
    }

    private static Encoder encoder(
            WireFormat part, String subject, ParsedSchemas schemas, String message, InputWarnings warnings) {
        ParsedSchemas.Found found = schemas == null
                ? null
                : schemas.latestFor(subject, message, notice -> warnings.tell(subject, notice, ""));
        if (found != null && !message.isEmpty() && found.schema().type() != SchemaType.PROTOBUF) {
            throw CliException.usage(
                    "only Protobuf has messages, and " + subject + " is "
                            + found.schema().type(),
                    "");
        }
        return new Encoder(part, subject, found, message);
    }

    private record Encoded(RecordSource source, Encoder keys, Encoder values) implements RecordSource {
        @Override
        public Optional<ProducerRecord<byte[], byte[]>> next() throws IOException {
            return source.next()
                    .map(read -> new ProducerRecord<>(
                            read.topic(),
                            read.partition(),
                            read.timestamp(),
                            keys.encode(read.key(), place()),
                            values.encode(read.value(), place()),
                            read.headers().toList().stream()
                                    .filter(header -> !keys.replaces(header) && !values.replaces(header))
                                    .toList()));
        }

        @Override
        public Place place() {
            return source.place();
        }
    }
}
