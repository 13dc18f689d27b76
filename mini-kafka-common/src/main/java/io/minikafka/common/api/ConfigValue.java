package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;

/** The value of a config, with its type. A password is never written. */
public abstract class ConfigValue implements ApiMessage {
    public final String value;
    public final String type;

    ConfigValue(String value, String type) {
        this.value = value;
        this.type = type;
    }

    /** Whether nobody may see the value. */
    public final boolean isSensitive() {
        return type.equals("password");
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("value", isSensitive() ? "" : value);
        if (isSensitive()) {
            out.writeBooleanField("sensitive", true);
        }
        out.writeStringField("type", type);
    }
}
