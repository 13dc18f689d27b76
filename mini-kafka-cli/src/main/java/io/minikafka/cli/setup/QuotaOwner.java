package io.minikafka.cli.setup;

import io.minikafka.admin.ClientQuotas;
import io.minikafka.common.acl.UserNames;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whom a quota limits, with the names that the broker uses. A file writes the default as {@code *}, and a name {@code *} as {@code \*}. */
record QuotaOwner(Optional<String> user, Optional<String> clientId) {
    static QuotaOwner ofFile(Optional<String> user, Optional<String> clientId) {
        return new QuotaOwner(user.map(UserNames::read).map(QuotaOwner::read), clientId.map(QuotaOwner::read));
    }

    /** As a file has them. */
    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        user.ifPresent(name -> fields.put("user", UserNames.write(written(name))));
        clientId.ifPresent(name -> fields.put("client-id", written(name)));
        return fields;
    }

    @Override
    public String toString() {
        return fields().entrySet().stream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String read(String text) {
        if (text.equals("*")) {
            return ClientQuotas.DEFAULT;
        }
        return isStar(text) ? text.substring(1) : text;
    }

    private static String written(String name) {
        if (name.equals(ClientQuotas.DEFAULT)) {
            return "*";
        }
        return isStar(name) ? "\\" + name : name;
    }

    private static boolean isStar(String text) {
        return text.matches("\\\\*\\*");
    }
}
