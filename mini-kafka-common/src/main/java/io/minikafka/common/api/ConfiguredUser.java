package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** A user whose password is in the configuration of listeners of the broker that answers. It is not stored. */
public final class ConfiguredUser implements ApiMessage {
    public final String name;
    /** The names of the listeners at which the user can log in. */
    public final List<String> listeners;

    public ConfiguredUser(String name, List<String> listeners) {
        this.name = name;
        this.listeners = List.copyOf(listeners);
    }

    static ConfiguredUser read(JsonObject in) {
        return new ConfiguredUser(in.string("name"), in.strings("listeners"));
    }

    /** For messages, such as "the configuration of listener OUTSIDE". */
    public String origin() {
        return "the configuration of " + (listeners.size() == 1 ? "listener " : "listeners ")
                + String.join(", ", listeners);
    }

    /** The message for a request that needs a stored user with this name. */
    public String refusal() {
        return "user " + name + " comes from " + origin() + ", and is not stored; such a user has no tokens, and to"
                + " change or remove it, edit that configuration and restart the broker";
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("name", name);
        Lists.writeStrings(out, "listeners", listeners);
    }
}
