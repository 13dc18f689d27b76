package io.minikafka.common.formats;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.reflect.Method;
import java.util.Arrays;

/** A record's state is its components. A field that a method like {@code isLarge()} has written is skipped when the record is read. */
@SuppressWarnings("serial") // a mapper is never serialized
final class DerivedAccessors extends BeanDeserializerModifier {
    static void addTo(SetupContext mapper) {
        mapper.addBeanDeserializerModifier(new DerivedAccessors());
        mapper.appendAnnotationIntrospector(new ComponentsFirst());
    }

    @Override
    public BeanDeserializerBuilder updateBuilder(
            DeserializationConfig config, BeanDescription type, BeanDeserializerBuilder builder) {
        for (BeanPropertyDefinition property : type.findProperties()) {
            if (type.isRecordType()
                    && !property.hasConstructorParameter()
                    && !property.hasSetter()
                    && !isComponent(type.getBeanClass(), property.getInternalName())) {
                builder.removeProperty(property.getFullName()); // Jackson would add to a list that the method returns
                builder.addIgnorable(property.getName());
            }
        }
        return builder;
    }

    private static boolean isComponent(Class<?> type, String name) {
        return ClassUtil.isRecordType(type)
                && Arrays.stream(type.getDeclaredFields())
                        .anyMatch(field -> field.getName().equals(name));
    }

    /** Jackson would write the result of {@code getName()} or {@code isName()} in place of the component {@code name}. */
    private static final class ComponentsFirst extends NopAnnotationIntrospector {
        @Override
        public PropertyName findNameForSerialization(Annotated member) {
            if (!(member instanceof AnnotatedMethod) || member.hasAnnotation(JsonIgnore.class)) {
                return null;
            }
            Class<?> type = ((AnnotatedMethod) member).getDeclaringClass();
            boolean isHidden = isComponent(type, member.getName())
                    && Arrays.stream(type.getMethods())
                            .map(Method::getName)
                            .anyMatch(name -> name.equalsIgnoreCase("get" + member.getName())
                                    || name.equalsIgnoreCase("is" + member.getName()));
            return isHidden ? PropertyName.USE_DEFAULT : null;
        }
    }
}
