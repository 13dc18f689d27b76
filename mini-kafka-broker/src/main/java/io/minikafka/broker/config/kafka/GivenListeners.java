package io.minikafka.broker.config.kafka;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What the given settings say about listeners, before they are checked. Some variables mean something only for a listener with
 * TLS or with logins.
 *
 * @param protocols of each named listener; the names are in capitals
 * @param controllers the names in {@code controller.listener.names}
 */
public record GivenListeners(Map<String, String> protocols, List<String> controllers) {
    public static GivenListeners of(Map<String, String> settings) {
        Map<String, String> map = new HashMap<>();
        for (String pair : items(settings.getOrDefault("listener.security.protocol.map", ""))) {
            map.put(pair.replaceFirst(":.*", ""), pair.replaceFirst(".*:", ""));
        }
        Map<String, String> protocols = new LinkedHashMap<>();
        for (String listener :
                items(settings.getOrDefault("listeners", settings.getOrDefault("advertised.listeners", "")))) {
            String name = listener.replaceFirst(":.*", "");
            protocols.put(name, map.getOrDefault(name, name));
        }
        return new GivenListeners(protocols, items(settings.getOrDefault("controller.listener.names", "")));
    }

    private static List<String> items(String list) {
        return Arrays.stream(list.replaceAll("\\s", "").toUpperCase(Locale.ROOT).split(",", -1))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    public List<String> withTls() {
        return with("SSL", "SASL_SSL");
    }

    public List<String> withLogins() {
        return with("SASL_PLAINTEXT", "SASL_SSL");
    }

    /** The names of the listeners that have one of these protocols. */
    List<String> with(String... wanted) {
        return protocols.keySet().stream()
                .filter(name -> List.of(wanted).contains(protocols.get(name)))
                .toList();
    }
}
