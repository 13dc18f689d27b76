package io.minikafka.serializers;

import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.serialization.SerializationException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificDatumWriter;
import org.apache.avro.specific.SpecificRecordBase;
import org.apache.avro.util.Utf8;

/**
 * Writes Avro: generic and generated records, other values that know their schema, and strings, numbers, booleans and byte arrays. With
 * {@code use.latest.version} the data is converted to that version by Avro's rules of schema resolution.
 */
public final class AvroSerializer<T> extends SchemaSerializer<T> {
    private static final Map<Class<?>, Schema> PRIMITIVES = Map.of(
            String.class, Schema.create(Schema.Type.STRING),
            Utf8.class, Schema.create(Schema.Type.STRING),
            Integer.class, Schema.create(Schema.Type.INT),
            Long.class, Schema.create(Schema.Type.LONG),
            Float.class, Schema.create(Schema.Type.FLOAT),
            Double.class, Schema.create(Schema.Type.DOUBLE),
            Boolean.class, Schema.create(Schema.Type.BOOLEAN),
            byte[].class, Schema.create(Schema.Type.BYTES));

    private final Map<Object, DatumWriter<Object>> datumWriters = new ConcurrentHashMap<>(); // by schema

    /** The library casts any number to the type of its field, so that 3000000000L becomes a negative int and 19.99 the long 19. */
    private static final class ExactWriter extends GenericDatumWriter<Object> {
        ExactWriter(Schema schema) {
            super(schema);
        }

        @Override
        protected void writeWithoutConversion(Schema schema, Object datum, Encoder out) throws IOException {
            boolean isWhole = schema.getType() == Schema.Type.INT || schema.getType() == Schema.Type.LONG;
            if (isWhole && datum instanceof Number && !(datum instanceof Integer)) {
                Number number = (Number) datum;
                long written = schema.getType() == Schema.Type.INT ? number.intValue() : number.longValue();
                if (written != number.longValue() || (double) written != number.doubleValue()) {
                    throw new SerializationException("the number " + number + " is no " + schema.getName());
                }
            }
            super.writeWithoutConversion(schema, datum, out);
        }
    }

    /** Needs {@link #configure}, which a producer calls if its settings name this class. */
    public AvroSerializer() {}

    @Override
    Object schemaOf(T data) {
        return data instanceof SpecificRecordBase
                ? data.getClass()
                : schema(data); // these have conversions of their own
    }

    private static Schema schema(Object data) {
        Schema schema = data instanceof GenericContainer
                ? ((GenericContainer) data).getSchema()
                : PRIMITIVES.get(data.getClass());
        if (schema == null) {
            throw new SerializationException("it is a " + data.getClass().getName()
                    + "; allowed: a record of Avro, String, Integer, Long, Float, Double, Boolean or byte[]");
        }
        return schema;
    }

    @Override
    byte[] encode(T data) throws IOException {
        if (data instanceof byte[]) {
            return (byte[]) data; // bytes have no length
        }
        return encode(Registry.cached(datumWriters, schemaOf(data), () -> datumWriter(data)), data);
    }

    private static DatumWriter<Object> datumWriter(Object data) {
        return data instanceof SpecificRecordBase
                ? new SpecificDatumWriter<>(schema(data), ((SpecificRecordBase) data).getSpecificData())
                : new ExactWriter(schema(data));
    }

    @Override
    Writer writer(Registry registry, String subject, T first) {
        Schema own = schema(first);
        if (!registry.setting(SchemaSettings.USE_LATEST_VERSION)) {
            int id = registry.versionOf(subject, new io.minikafka.common.schema.Schema(SchemaType.AVRO, own.toString()))
                    .id;
            return encoded -> WireFormat.write(id, encoded);
        }
        SchemaVersion version = registry.latest(subject, SchemaType.AVRO);
        RegisteredAvro registered = RegisteredAvro.parse(registry, version);
        Schema latest = registered.schema;
        if (latest.equals(own)) {
            return encoded -> WireFormat.write(version.id, encoded);
        }
        LogicalMeanings.requireSame(own, latest);
        registered.requireNoLossBySharedTypes(own);
        DatumReader<Object> resolver = new GenericDatumReader<>(own, latest, new GenericData());
        DatumWriter<Object> latestWriter = new GenericDatumWriter<>(latest, new GenericData());
        boolean lacksLength = first instanceof byte[];
        return encoded -> {
            byte[] written = lacksLength ? encode(new ExactWriter(own), ByteBuffer.wrap(encoded)) : encoded;
            Object resolved = resolver.read(null, DecoderFactory.get().binaryDecoder(written, null));
            return WireFormat.write(
                    version.id,
                    latest.getType() == Schema.Type.BYTES
                            ? AvroDeserializer.rest((ByteBuffer) resolved)
                            : encode(latestWriter, resolved));
        };
    }

    private static byte[] encode(DatumWriter<Object> writer, Object data) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writer.write(data, EncoderFactory.get().directBinaryEncoder(out, null));
        return out.toByteArray();
    }
}
