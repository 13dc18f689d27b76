package io.minikafka.common.formats;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.ser.Serializers;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.Converter;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Writes one type of {@link Optional} as its value or as null, and reads it back. Jackson's module for that would be one more
 * dependency, so this class converts to {@link AtomicReference}, which Jackson itself treats in that way.
 */
final class OptionalValues<O, T> {
    private static final Map<Class<?>, OptionalValues<?, ?>> KINDS = Map.of(
            Optional.class,
            new OptionalValues<>(Object.class, Optional.empty(), Optional::of, Optional::get),
            OptionalInt.class,
            new OptionalValues<>(Integer.class, OptionalInt.empty(), OptionalInt::of, OptionalInt::getAsInt),
            OptionalLong.class,
            new OptionalValues<>(Long.class, OptionalLong.empty(), OptionalLong::of, OptionalLong::getAsLong),
            OptionalDouble.class,
            new OptionalValues<>(
                    Double.class, OptionalDouble.empty(), OptionalDouble::of, OptionalDouble::getAsDouble));

    private final Class<T> content;
    private final O empty;
    private final Function<T, O> wrap;
    private final Function<O, T> unwrap;

    private OptionalValues(Class<T> content, O empty, Function<T, O> wrap, Function<O, T> unwrap) {
        this.content = content;
        this.empty = empty;
        this.wrap = wrap;
        this.unwrap = unwrap;
    }

    static void addTo(SetupContext mapper) {
        mapper.addSerializers(new Serializers.Base() {
            @Override
            public JsonSerializer<?> findSerializer(SerializationConfig config, JavaType type, BeanDescription bean) {
                OptionalValues<?, ?> kind = KINDS.get(type.getRawClass());
                return kind == null ? null : kind.writer(kind.reference(type, config.getTypeFactory()));
            }
        });
        mapper.addDeserializers(new Deserializers.Base() {
            @Override
            public JsonDeserializer<?> findBeanDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription bean) {
                OptionalValues<?, ?> kind = KINDS.get(type.getRawClass());
                return kind == null ? null : kind.reader(kind.reference(type, config.getTypeFactory()));
            }
        });
    }

    private JavaType reference(JavaType optional, TypeFactory types) {
        JavaType value = optional.hasGenericTypes() ? optional.containedType(0) : types.constructType(content);
        return types.constructReferenceType(AtomicReference.class, value);
    }

    private JsonSerializer<?> writer(JavaType reference) {
        Converter<Object, Object> toReference = new StdConverter<>() {
            @Override
            @SuppressWarnings("unchecked") // the table ties each class to its kind
            public Object convert(Object optional) {
                return new AtomicReference<>(optional.equals(empty) ? null : unwrap.apply((O) optional));
            }
        };
        return new StdDelegatingSerializer(toReference, reference, null);
    }

    private JsonDeserializer<?> reader(JavaType reference) {
        Converter<Object, O> toOptional = new StdConverter<>() {
            @Override
            public O convert(Object read) {
                Object value = ((AtomicReference<?>) read).get();
                return value == null ? empty : wrap.apply(content.cast(value));
            }

            @Override
            public JavaType getInputType(TypeFactory types) {
                return reference;
            }
        };
        return new Reader(toOptional, reference, null);
    }

    @SuppressWarnings("serial") // a mapper is never serialized
    private final class Reader extends StdDelegatingDeserializer<O> {
        Reader(Converter<Object, O> toOptional, JavaType reference, JsonDeserializer<?> ofReference) {
            super(toOptional, reference, ofReference);
        }

        @Override
        protected Reader withDelegate(
                Converter<Object, O> toOptional, JavaType reference, JsonDeserializer<?> ofReference) {
            return new Reader(toOptional, reference, ofReference);
        }

        @Override
        public O getNullValue(DeserializationContext context) {
            return empty;
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) {
            return empty;
        }
    }
}
