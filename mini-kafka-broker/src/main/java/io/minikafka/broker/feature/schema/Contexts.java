package io.minikafka.broker.feature.schema;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * Confluent's clients may put a context before a subject, as in {@code :.team:orders-value}. This registry has only the default context,
 * {@code :.:}. Release 8d47a080 stored such names literally, so a name that has versions or settings remains a subject of its own.
 */
final class Contexts {
    private static final String DEFAULT = ":.:";

    private Contexts() {}

    static boolean isQualified(String name) {
        return name.startsWith(":.");
    }

    /** The subject that a request means with this name. Permissions are checked for the result. */
    static String subject(SchemaState state, String name) {
        return state.has(name) ? name : withoutDefault(name);
    }

    /** As {@link #subject}, but the default context alone means the global settings, which have the empty name. */
    static String subjectOrGlobal(SchemaState state, String name) {
        return name.equals(DEFAULT) && !state.has(name) ? "" : subject(state, name);
    }

    static String withoutDefault(String name) {
        return name.startsWith(DEFAULT) && !name.equals(DEFAULT) ? name.substring(DEFAULT.length()) : name;
    }

    /** Refuses a new subject in another context. */
    static void requireDefault(SchemaState state, String subject) {
        if (isQualified(subject) && !state.has(subject)) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_SUBJECT,
                    "the name " + subject
                            + " is no subject of the default context, and this registry has no other contexts;"
                            + " allowed: SUBJECT or " + DEFAULT + "SUBJECT");
        }
    }
}
