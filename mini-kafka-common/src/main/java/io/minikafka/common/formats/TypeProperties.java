package io.minikafka.common.formats;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.TypeWrappedSerializer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the type of a class with {@link JsonTypeInfo}. Jackson omits it where the declared type is erased, as in a list that is the
 * whole value. If the class has a field with the name of its type property, Jackson writes that name twice, so it may be repeated.
 */
@SuppressWarnings("serial") // a mapper is never serialized
final class TypeProperties extends BeanDeserializerModifier {
    private final Set<String> repeatable = ConcurrentHashMap.newKeySet(); // written by the threads that read

    static void addTo(SetupContext context) {
        TypeProperties own = new TypeProperties();
        ObjectMapper mapper = context.getOwner();
        // A reader can turn the detection off only if it is set here, and not in the factory.
        mapper.setConfig(mapper.getDeserializationConfig()
                .with(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                .withAttribute(TypeProperties.class, own));
        context.addBeanDeserializerModifier(own);
        context.addBeanSerializerModifier(new BeanSerializerModifier() {
            @Override
            public JsonSerializer<?> modifySerializer(
                    SerializationConfig config, BeanDescription type, JsonSerializer<?> standard) {
                JsonTypeInfo info = type.getClassAnnotations().get(JsonTypeInfo.class);
                return info != null && !isField(info, type) && standard.getClass() == BeanSerializer.class
                        ? new AlwaysTyped((BeanSerializer) standard)
                        : standard;
            }
        });
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription type, JsonDeserializer<?> standard) {
        JsonTypeInfo info = type.getClassAnnotations().get(JsonTypeInfo.class);
        if (info != null && isField(info, type)) {
            repeatable.add(info.property());
        }
        return standard;
    }

    boolean isRepeatedIn(JsonProcessingException failure) {
        return repeatable.stream()
                .anyMatch(name -> ("Duplicate field '" + name + "'").equals(failure.getOriginalMessage()));
    }

    private static boolean isField(JsonTypeInfo info, BeanDescription type) {
        return type.findProperties().stream().anyMatch(field -> field.getName().equals(info.property()));
    }

    private static final class AlwaysTyped extends BeanSerializer {
        AlwaysTyped(BeanSerializer standard) {
            super(standard);
        }

        @Override
        public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
                throws JsonMappingException {
            JsonSerializer<?> plain = super.createContextual(provider, property);
            TypeSerializer types = provider.findTypeSerializer(_beanType);
            boolean propertyDecides = property != null
                    && (property.getAnnotation(JsonTypeInfo.class) != null
                            || property.getAnnotation(JsonUnwrapped.class) != null);
            return types == null || propertyDecides ? plain : new TypeWrappedSerializer(types, plain);
        }
    }
}
