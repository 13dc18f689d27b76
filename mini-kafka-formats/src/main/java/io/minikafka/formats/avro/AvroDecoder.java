package io.minikafka.formats.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Steps;
import io.minikafka.formats.JsonText;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.apache.avro.Schema;

/** Turns Avro's binary encoding into plain JSON. It allocates nothing for a length that the payload does not have. */
final class AvroDecoder {
    private final ByteBuffer in;
    private final JsonGenerator json;
    private final Runnable checkSize;
    private final Steps steps = new Steps();

    private AvroDecoder(ByteBuffer in, JsonGenerator json, Runnable checkSize) {
        this.in = in;
        this.json = json;
        this.checkSize = checkSize;
    }

    static String decode(Schema schema, ByteBuffer payload) {
        ByteBuffer in = payload.slice().order(ByteOrder.LITTLE_ENDIAN);
        return JsonText.write((json, checkSize) -> new AvroDecoder(in, json, checkSize).payload(schema));
    }

    private void payload(Schema schema) throws IOException {
        try {
            if (schema.getType() == Schema.Type.BYTES) {
                LogicalValues.write(schema, bytes(in.remaining()), json); // serializers write no length here
            } else {
                value(schema, 1);
            }
        } catch (BufferUnderflowException | FormatException e) {
            String path = json.getOutputContext().pathAsPointer().toString();
            String message = "at " + (path.isEmpty() ? "/" : path) + ": "
                    + (e instanceof FormatException ? e.getMessage() : "the payload ends too early");
            throw e instanceof FormatException.NoJson
                    ? new FormatException.NoJson(message)
                    : new FormatException(message);
        }
        if (in.hasRemaining()) {
            throw new FormatException(in.remaining() + " bytes follow the Avro value");
        }
    }

    private void value(Schema schema, int depth) throws IOException {
        steps.take();
        checkSize.run();
        switch (schema.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(within(in.get(), 0, 1, "a boolean") == 1);
            case INT ->
                LogicalValues.write(schema, within(number(), Integer.MIN_VALUE, Integer.MAX_VALUE, "an int"), json);
            case LONG -> LogicalValues.write(schema, number(), json);
            case FLOAT -> json.writeNumber(in.getFloat());
            case DOUBLE -> json.writeNumber(in.getDouble());
            case STRING -> json.writeString(string());
            case BYTES -> LogicalValues.write(schema, bytes(number()), json);
            case FIXED -> LogicalValues.write(schema, bytes(schema.getFixedSize()), json);
            case ENUM -> json.writeString(choose(schema.getEnumSymbols(), "the index of a symbol"));
            case UNION -> branch(schema, depth);
            case RECORD -> {
                json.writeStartObject();
                fields(schema, depth);
                json.writeEndObject();
            }
            case ARRAY -> {
                json.writeStartArray();
                blocks(schema.getElementType(), depth);
                json.writeEndArray();
            }
            case MAP -> {
                json.writeStartObject();
                blocks(schema.getValueType(), depth);
                json.writeEndObject();
            }
        }
    }

    /** Names the type of a record that would otherwise be taken for an earlier branch. */
    private void branch(Schema union, int depth) throws IOException {
        Schema branch = choose(union.getTypes(), "the index of a branch");
        steps.take(union.getTypes().size() / Unions.BRANCHES_OF_A_STEP);
        if (branch.getType() == Schema.Type.RECORD && Unions.hasEarlierTwin(union, branch)) {
            json.writeStartObject();
            json.writeStringField(Unions.TYPE, branch.getFullName());
            fields(branch, depth);
            json.writeEndObject();
        } else {
            value(branch, depth);
        }
    }

    private void fields(Schema record, int depth) throws IOException {
        Steps.checkDepth(depth);
        for (Schema.Field field : record.getFields()) {
            json.writeFieldName(field.name());
            value(field.schema(), depth + 1);
        }
    }

    private void blocks(Schema items, int depth) throws IOException {
        Steps.checkDepth(depth);
        for (long count = number(); count != 0; count = number()) {
            if (count < 0) {
                within(number(), 0, in.remaining(), "the size of a block");
            }
            for (long i = within(Math.abs(count), 1, Steps.MAX, "the count of a block"); i > 0; i--) {
                if (json.getOutputContext().inObject()) {
                    json.writeFieldName(string());
                }
                value(items, depth + 1);
            }
        }
    }

    private <T> T choose(List<T> choices, String what) {
        return choices.get((int) within(number(), 0, choices.size() - 1, what));
    }

    private String string() {
        return JsonText.utf8(ByteBuffer.wrap(bytes(number())));
    }

    private byte[] bytes(long length) {
        byte[] bytes = new byte[(int) within(length, 0, in.remaining(), "a length")];
        in.get(bytes);
        return bytes;
    }

    /** A zigzag varint. */
    private long number() {
        long raw = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            if (shift == 63 && (next & ~1) != 0) {
                throw new FormatException("a number has more than 64 bits");
            }
            raw |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (raw >>> 1) ^ -(raw & 1);
            }
        }
    }

    private static long within(long value, long min, long max, String what) {
        if (value < min || value > max) {
            throw new FormatException(what + " is " + value + "; allowed: " + min + " to " + max);
        }
        return value;
    }
}
