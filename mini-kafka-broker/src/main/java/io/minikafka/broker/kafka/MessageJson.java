package io.minikafka.broker.kafka;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.wire.Records;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.UUID;

/** The fields of one of Kafka's messages, for the request log. It has the size of records, and no bytes. */
record MessageJson(Object message) implements Json.Writer {
    @Override
    public void writeTo(JsonGenerator out) throws IOException {
        try {
            write(out, message);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void write(JsonGenerator out, Object value) throws IOException, IllegalAccessException {
        switch (value) {
            case null -> out.writeNull();
            case String _, Number _, Boolean _ -> out.writeObject(value);
            case UUID id -> out.writeString(id.toString());
            case byte[] _ -> out.writeString("[hidden]");
            case List<?> list -> write(out, list.toArray());
            case Object array
            when array.getClass().isArray() -> {
                out.writeStartArray();
                for (int i = 0; i < Array.getLength(array); i++) {
                    write(out, Array.get(array, i));
                }
                out.writeEndArray();
            }
            default -> writeFields(out, value);
        }
    }

    private static void writeFields(JsonGenerator out, Object struct) throws IOException, IllegalAccessException {
        out.writeStartObject();
        for (Field field : struct.getClass().getFields()) {
            switch (Modifier.isStatic(field.getModifiers()) ? null : field.get(struct)) {
                case null -> {}
                case ByteBuf records -> out.writeNumberField("size", records.readableBytes());
                case Records records -> out.writeNumberField("size", records.sizeInBytes());
                case Object value -> {
                    out.writeFieldName(field.getName());
                    write(out, value);
                }
            }
        }
        out.writeEndObject();
    }
}
