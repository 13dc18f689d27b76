package io.minikafka.common.formats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;

/** Makes an untyped fraction a {@code BigDecimal} if a {@code double} would lose some of its digits. */
final class LongFractions extends JsonParserDelegate {
    private static final int SAFE_DIGITS = 15;

    LongFractions(JsonParser in) {
        super(in);
    }

    @Override
    public NumberTypeFP getNumberTypeFP() throws IOException {
        return fitsDouble() ? NumberTypeFP.DOUBLE64 : NumberTypeFP.BIG_DECIMAL;
    }

    private boolean fitsDouble() throws IOException {
        String text = getText();
        double near = Double.parseDouble(text);
        if (Double.isInfinite(near)) {
            return false;
        } else if (text.length() <= SAFE_DIGITS || text.equals(Double.toString(near))) {
            return true;
        }
        BigDecimal number = new BigDecimal(text);
        return number.compareTo(BigDecimal.valueOf(near)) == 0
                || number.compareTo(new BigDecimal(near, new MathContext(number.precision()))) == 0;
    }
}
