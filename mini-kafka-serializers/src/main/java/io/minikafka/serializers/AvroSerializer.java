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
    Writer<T> writer(Registry registry, String subject, T first) {
        Schema own = schema(first);
        DatumWriter<Object> writer = first instanceof SpecificRecordBase
                ? new SpecificDatumWriter<>(own, ((SpecificRecordBase) first).getSpecificData())
                : new ExactWriter(own);
        Writer<T> payload =
                data -> data instanceof byte[] ? (byte[]) data : encode(writer, data); // bytes have no length
        if (!registry.setting(SchemaSettings.USE_LATEST_VERSION)) {
            int id = registry.versionOf(subject, new io.minikafka.common.schema.Schema(SchemaType.AVRO, own.toString()))
                    .id;
            return data -> WireFormat.write(id, payload.write(data));
        }
        SchemaVersion version = registry.latest(subject, SchemaType.AVRO);
        RegisteredAvro registered = RegisteredAvro.parse(registry, version);
        Schema latest = registered.schema;
        if (latest.equals(own)) {
            return data -> WireFormat.write(version.id, payload.write(data));
        }
        LogicalMeanings.requireSame(own, latest);
        registered.requireNoLossBySharedTypes(own);
        DatumReader<Object> resolver = new GenericDatumReader<>(own, latest, new GenericData());
        DatumWriter<Object> latestWriter = new GenericDatumWriter<>(latest, new GenericData());
        return data -> {
            byte[] written = encode(writer, data instanceof byte[] ? ByteBuffer.wrap((byte[]) data) : data);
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
