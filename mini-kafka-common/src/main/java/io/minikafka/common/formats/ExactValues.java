package io.minikafka.common.formats;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Set;

/**
 * Refuses the scalars that Jackson would change and has no switch for. It also lets two harmless cases pass that its switches
 * refuse: {@code 2.0} for an integer, and an absent field for a primitive.
 */
@SuppressWarnings("serial") // a mapper is never serialized
final class ExactValues extends DelegatingDeserializer {
    private static final Set<Class<?>> OTHER_TYPES = Set.of(Object.class, BigInteger.class, LocalDateTime.class);
    /** Jackson would guess the unit of a number. */
    private static final Set<Class<?>> TIMES =
            Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, LocalDate.class, Duration.class);

    private static final int MAX_EXPONENT = 1000;

    private ExactValues(JsonDeserializer<?> standard) {
        super(standard);
    }

    static final class Modifier extends BeanDeserializerModifier {
        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription type, JsonDeserializer<?> standard) {
            Class<?> read = type.getBeanClass();
            return ClassUtil.primitiveType(read) != null || OTHER_TYPES.contains(read) || TIMES.contains(read)
                    ? new ExactValues(standard)
                    : standard;
        }

        /** Jackson would take a number as the position of a constant. An enum may give numbers a meaning itself. */
        @Override
        public JsonDeserializer<?> modifyEnumDeserializer(
                DeserializationConfig config, JavaType type, BeanDescription bean, JsonDeserializer<?> standard) {
            boolean hasOnlyNames = standard instanceof EnumDeserializer
                    && bean.findJsonValueAccessor() == null
                    && !bean.getClassAnnotations().has(JsonFormat.class)
                    && Arrays.stream(type.getRawClass().getFields()).noneMatch(Modifier::isNamedByNumber);
            return hasOnlyNames ? new ExactValues(standard) : standard;
        }

        private static boolean isNamedByNumber(Field constant) {
            JsonProperty name = constant.getAnnotation(JsonProperty.class);
            JsonAlias aliases = constant.getAnnotation(JsonAlias.class);
            return (name != null && isNumber(name.value()))
                    || (aliases != null && Arrays.stream(aliases.value()).anyMatch(ExactValues::isNumber));
        }
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
        return new ExactValues(standard);
    }

    /** A pattern says which parts of a time count, and a shape can say that a time or an enum is a number. */
    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty property)
            throws JsonMappingException {
        JsonDeserializer<?> own = super.createContextual(context, property);
        if (logicalType() != LogicalType.DateTime && logicalType() != LogicalType.Enum) {
            return own;
        }
        JsonFormat.Value format = findFormatOverrides(context, property, handledType());
        return format.hasPattern() || format.getShape().isNumeric() || format.getShape() == JsonFormat.Shape.ARRAY
                ? own.getDelegatee()
                : own;
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
        return handledType().isPrimitive() ? getEmptyValue(context) : super.getAbsentValue(context);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        if (handledType() == Object.class) {
            return _delegatee.deserialize(new LongFractions(in), context);
        } else if (in.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && logicalType() == LogicalType.Integer) {
            BigDecimal number = in.getDecimalValue().stripTrailingZeros();
            if (number.scale() <= 0 && number.scale() > -MAX_EXPONENT) {
                JsonParser whole = new BigIntegerNode(number.toBigInteger()).traverse();
                whole.nextToken();
                return deserialize(whole, context);
            }
        }
        Object value = _delegatee.deserialize(in, context);
        if (isChanged(value, in)) {
            context.reportInputMismatch(
                    this,
                    "%s would become the %s %s",
                    in.getText(),
                    handledType().getSimpleName(),
                    value);
        }
        return value;
    }

    /** A fraction may be rounded to the nearest {@code double} or {@code float}, but a whole number may not. */
    private static boolean isChanged(Object value, JsonParser in) throws IOException {
        if (value instanceof Double || value instanceof Float) {
            double read = ((Number) value).doubleValue();
            return Double.isInfinite(read)
                    ? in.currentToken().isNumeric()
                    : in.hasToken(JsonToken.VALUE_NUMBER_INT)
                            && in.getDecimalValue().compareTo(new BigDecimal(read)) != 0
                            && in.getDecimalValue().compareTo(new BigDecimal(value.toString())) != 0;
        } else if (value instanceof Byte) {
            return (Byte) value < 0 && !in.getText().contains("-");
        } else if (value instanceof Boolean) {
            return (Boolean) value
                    && in.currentToken().isNumeric()
                    && !in.getText().equals("1");
        } else if (value instanceof Enum || (value != null && TIMES.contains(value.getClass()))) {
            return in.currentToken().isNumeric()
                    || isNumber(in.getText())
                    || (value instanceof LocalDate && in.getText().contains("T"));
        }
        return value instanceof LocalDateTime && in.getText().endsWith("Z");
    }

    /** Looks only at the first characters of a name or of an ISO 8601 text. */
    private static boolean isNumber(String text) {
        for (int i = text.startsWith("-") ? 1 : 0; i < text.length(); i++) {
            if ("0123456789. ".indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return !text.isEmpty();
    }
}
