package io.minikafka.formats.avro;

import static io.minikafka.formats.Samples.avro;
import static io.minikafka.formats.Samples.damage;
import static io.minikafka.formats.Samples.forSeeds;
import static io.minikafka.formats.Samples.joined;
import static io.minikafka.formats.Samples.json;
import static io.minikafka.formats.Samples.oneOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random schemas and values, against the library's own reader, writer and comparison. */
@Tag("slow")
final class AvroPropertiesTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Test
    void whatTheLibraryWritesIsDecodedAndEncodedToWhatItReads() {
        forSeeds(300, random -> {
            String text = new RandomSchema(random.nextLong(), 0, true).record(3);
            Schema schema = new Schema.Parser().parse(json(text));
            Object value = value(schema, random, 6);
            ParsedSchema ours = avro(text);

            String decoded = ours.decode(ByteBuffer.wrap(write(schema, value)));
            byte[] encoded = ours.encode(decoded, "");

            assertThat(read(schema, schema, encoded)).isEqualTo(read(schema, schema, write(schema, value)));
            if (!text.matches(".*(bytes|fixed|logicalType).*")) { // the library prints these otherwise
                assertThat(decoded)
                        .satisfies(json -> assertThat(MAPPER.readTree(json))
                                .isEqualTo(MAPPER.readTree(GenericData.get().toString(value))));
            }
        });
    }

    @Test
    void weRefuseWhatTheLibraryRefusesAndAReaderReadsWhatWeAccept() {
        AtomicInteger changedAndAccepted = new AtomicInteger();
        AtomicInteger refused = new AtomicInteger();
        forSeeds(600, random -> {
            long shape = random.nextLong();
            String readerText = new RandomSchema(shape, random.nextLong(), false).record(3);
            String writerText = new RandomSchema(shape, random.nextLong(), false).record(3);
            Schema reader = new Schema.Parser().parse(json(readerText));
            Schema writer = new Schema.Parser().parse(json(writerText));

            List<String> reasons = avro(readerText).whyNotReads(avro(writerText));

            assertThat(reasons.isEmpty())
                    .as("%s reads %s: %s", reader, writer, reasons)
                    .isEqualTo(libraryAccepts(reader, writer));
            if (reasons.isEmpty()) {
                // The library wants as many bytes as the items of an array would take in the reader's type.
                byte[] payload = write(writer, value(writer, random, 6));
                assertThat(read(writer, reader, Arrays.copyOf(payload, payload.length + 1024)))
                        .isNotNull();
                changedAndAccepted.addAndGet(readerText.equals(writerText) ? 0 : 1);
            } else {
                refused.incrementAndGet();
            }
        });
        if (Seeds.areDefault()) {
            assertThat(List.of(changedAndAccepted.get(), refused.get())).allMatch(count -> count > 50);
        }
    }

    @Test
    void damagedPayloadsValuesAndSchemasAreTakenOrRefused() {
        Schema schema = new Schema.Parser().parse(json(AvroFuzz.ALL_TYPES));
        ParsedSchema ours = avro(AvroFuzz.ALL_TYPES);
        forSeeds(500, random -> {
            byte[] payload = write(schema, value(schema, random, 4));
            AvroFuzz.useAsData(ours, damage(payload, random));
            AvroFuzz.useAsData(
                    ours, damage(ours.decode(ByteBuffer.wrap(payload)).getBytes(StandardCharsets.UTF_8), random));
            AvroFuzz.fuzzerTestOneInput(damage(ours.text().getBytes(StandardCharsets.UTF_8), random));
        });
    }

    /** Two schemas of one shape differ in a few choices. */
    private static final class RandomSchema {
        private final Random shape;
        private final Random changes;
        private final boolean logical;
        private int names;

        RandomSchema(long shape, long changes, boolean logical) {
            this.shape = new Random(shape);
            this.changes = new Random(changes);
            this.logical = logical;
        }

        String record(int depth) {
            String name = "R" + names++;
            String fields = joined(
                    1 + shape.nextInt(3),
                    i -> "{"
                            + pick("'name':'f%d'", "'name':'g%d'", "'name':'g%1$d','aliases':['f%1$d']")
                                    .formatted(i)
                            + (shape.nextInt(4) == 0
                                    ? ",'type':['null',"
                                            + (shape.nextBoolean() ? "'" + name + "'" : type(depth - 1, false)) + "]"
                                            + pick(",'default':null", "")
                                    : ",'type':" + type(depth - 1, true))
                            + "}");
            return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
        }

        private String type(int depth, boolean mayBeUnion) {
            return switch (shape.nextInt(depth <= 0 ? 5 : 9)) {
                case 0 -> pick("'int'", "'long'", "'float'", "'double'");
                case 1 -> pick("'string'", "'bytes'", "'boolean'");
                case 2 ->
                    "{'type':'enum','name':'E" + names++ + "','symbols':"
                            + pick("['A','B']", "['A']", "['A'],'default':'A'") + "}";
                case 3 ->
                    "{'type':'fixed',"
                            + pick("'name':'F%d'", "'name':'G%d'", "'name':'G%1$d','aliases':['F%1$d']")
                                    .formatted(names++)
                            + ",'size':" + pick("2", "3") + "}";
                case 4 ->
                    !logical
                            ? "'long'"
                            : pick(
                                    "{'type':'int','logicalType':'date'}",
                                    "{'type':'int','logicalType':'time-millis'}",
                                    "{'type':'long','logicalType':'timestamp-millis'}",
                                    "{'type':'long','logicalType':'timestamp-nanos'}",
                                    "{'type':'long','logicalType':'local-timestamp-micros'}",
                                    "{'type':'fixed','name':'U" + names++ + "','size':16,'logicalType':'uuid'}");
                case 5 -> "{'type':'array','items':" + type(depth - 1, true) + "}";
                case 6 -> "{'type':'map','values':" + type(depth - 1, true) + "}";
                case 7 ->
                    mayBeUnion
                            ? pick("['null','long','string']", "['string','int']", "['double','null']", "'int'")
                            : "'int'";
                default -> record(depth);
            };
        }

        private String pick(String... choices) {
            String usual = oneOf(shape, choices);
            return changes.nextInt(8) == 0 ? oneOf(changes, choices) : usual;
        }
    }

    private static Object value(Schema schema, Random random, int depth) {
        int size = depth <= 0 ? 0 : random.nextInt(4);
        return switch (schema.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt() >> random.nextInt(32);
            case LONG -> random.nextLong() >> random.nextInt(64);
            case FLOAT -> Float.intBitsToFloat(random.nextInt());
            case DOUBLE -> Double.longBitsToDouble(random.nextLong());
            case STRING -> oneOf(random, "", "a", "\"\\\n\0", "ä€😀");
            case BYTES -> ByteBuffer.wrap(bytes(size, random));
            case FIXED -> new GenericData.Fixed(schema, bytes(schema.getFixedSize(), random));
            case ENUM ->
                new GenericData.EnumSymbol(
                        schema,
                        schema.getEnumSymbols()
                                .get(random.nextInt(schema.getEnumSymbols().size())));
            case UNION ->
                value(
                        schema.getTypes()
                                .get(
                                        depth <= 0
                                                ? 0
                                                : random.nextInt(
                                                        schema.getTypes().size())),
                        random,
                        depth);
            case ARRAY ->
                IntStream.range(0, size)
                        .mapToObj(i -> value(schema.getElementType(), random, depth - 1))
                        .toList();
            case MAP -> {
                Map<String, Object> map = new LinkedHashMap<>();
                IntStream.range(0, size)
                        .forEach(i -> map.put("k" + i, value(schema.getValueType(), random, depth - 1)));
                yield map;
            }
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(schema);
                schema.getFields().forEach(field -> record.put(field.pos(), value(field.schema(), random, depth - 1)));
                yield record;
            }
        };
    }

    private static byte[] bytes(int size, Random random) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    private static boolean libraryAccepts(Schema reader, Schema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                        .getType()
                == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
    }

    private static byte[] write(Schema schema, Object value) {
        try {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            new GenericDatumWriter<>(schema).write(value, EncoderFactory.get().directBinaryEncoder(out, null));
            return out.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object read(Schema writer, Schema reader, byte[] bytes) {
        try {
            return new GenericDatumReader<>(writer, reader)
                    .read(null, DecoderFactory.get().binaryDecoder(bytes, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
