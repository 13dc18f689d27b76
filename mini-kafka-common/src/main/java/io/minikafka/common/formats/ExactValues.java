package io.minikafka.common.formats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Set;

/**
 * Refuses the scalars that Jackson would change and has no switch for. It also lets two harmless cases pass that its switches
 * refuse: {@code 2.0} for an integer, and an absent field for a primitive.
 */
@SuppressWarnings("serial") // a mapper is never serialized
final class ExactValues extends DelegatingDeserializer {
    private static final Set<Class<?>> OTHER_TYPES = Set.of(BigInteger.class, LocalDate.class, LocalDateTime.class);
    private static final int MAX_EXPONENT = 1000;

    private ExactValues(JsonDeserializer<?> standard) {
        super(standard);
    }

    static final class Modifier extends BeanDeserializerModifier {
        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription type, JsonDeserializer<?> standard) {
            Class<?> read = type.getBeanClass();
            return ClassUtil.primitiveType(read) != null || OTHER_TYPES.contains(read)
                    ? new ExactValues(standard)
                    : standard;
        }
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
        return new ExactValues(standard);
    }

    /** A pattern says which parts of a time count. */
    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty property)
            throws JsonMappingException {
        JsonDeserializer<?> own = super.createContextual(context, property);
        boolean hasPattern = logicalType() == LogicalType.DateTime
                && findFormatOverrides(context, property, handledType()).hasPattern();
        return hasPattern ? own.getDelegatee() : own;
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
        return handledType().isPrimitive() ? getEmptyValue(context) : super.getAbsentValue(context);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        if (in.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && logicalType() == LogicalType.Integer) {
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
        } else if (value instanceof LocalDate) {
            return in.getText().contains("T");
        }
        return value instanceof LocalDateTime && in.getText().endsWith("Z");
    }
}
