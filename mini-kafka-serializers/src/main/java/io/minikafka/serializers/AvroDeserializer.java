package io.minikafka.serializers;

import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.common.serialization.SerializationException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.util.Utf8;

/**
 * Reads Avro. Without a class it returns generic records with the schema of their writer; the schemas {@code string} and {@code bytes}
 * give a String and a byte array. With a generated class, or with {@code specific.avro.reader}, it converts each record to the schema of
 * that class. Avro only loads the generated classes that its system property {@code org.apache.avro.SERIALIZABLE_PACKAGES} allows.
 */
public final class AvroDeserializer<T> extends SchemaDeserializer<T> {
    /** Needs {@link #configure}, which a consumer calls if its settings name this class. */
    public AvroDeserializer() {
        super(SchemaType.AVRO, Optional.empty());
    }

    /** Returns objects of a generated class. Needs {@link #configure} too. */
    public AvroDeserializer(Class<T> generated) {
        super(SchemaType.AVRO, Optional.of(generated));
    }

    static byte[] rest(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    @Override
    Reader reader(Registry registry, SchemaVersion written, Optional<Class<?>> type) {
        Schema schema = RegisteredAvro.parse(registry, written).schema;
        if (schema.getType() == Schema.Type.BYTES) {
            return AvroDeserializer::rest;
        }
        boolean specific =
                registry.setting(SchemaSettings.SPECIFIC_AVRO_READER) && schema.getType() == Schema.Type.RECORD;
        DatumReader<?> reader = type.isPresent() || specific
                ? specificReader(schema, type.orElseGet(() -> generatedClass(schema)))
                : new GenericDatumReader<>(schema);
        return payload -> {
            BinaryDecoder in = DecoderFactory.get()
                    .binaryDecoder(
                            payload.array(), payload.arrayOffset() + payload.position(), payload.remaining(), null);
            Object value = reader.read(null, in);
            if (!in.isEnd()) {
                throw new SerializationException("bytes are left over after the data of schema " + written);
            }
            return value instanceof Utf8 ? value.toString() : value;
        };
    }

    private static Class<?> generatedClass(Schema schema) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        Class<?> generated =
                new SpecificData(loader == null ? AvroDeserializer.class.getClassLoader() : loader).getClass(schema);
        if (generated == null) {
            throw new SerializationException(
                    "specific.avro.reader is true, but there is no class " + schema.getFullName());
        }
        return generated;
    }

    private static DatumReader<?> specificReader(Schema written, Class<?> generated) {
        SpecificData model = SpecificData.getForClass(generated);
        LogicalMeanings.requireSame(written, model.getSchema(generated));
        return new SpecificDatumReader<>(written, model.getSchema(generated), model);
    }
}
