package io.minikafka.broker.feature.streams.core;

import io.minikafka.common.text.Phrases;
import java.util.Collection;

/**
 * Why a streams group does not process records.
 *
 * @param isCreationRefused whether the last attempt to create the missing internal topics has failed
 */
public record Status(Code code, String detail, boolean isCreationRefused) {
    private static final int MAX_LISTED = 10;

    /** The statuses of KIP-1071 that can occur here. */
    public enum Code {
        MISSING_SOURCE_TOPICS(1),
        INCORRECTLY_PARTITIONED_TOPICS(2),
        MISSING_INTERNAL_TOPICS(3),
        SHUTDOWN_APPLICATION(4),
        ASSIGNMENT_DELAYED(5);

        /** As in Kafka's protocol. */
        public final byte number;

        Code(int number) {
            this.number = (byte) number;
        }
    }

    public Status(Code code, String detail) {
        this(code, detail, false);
    }

    public Status withRefusal(String why) {
        return new Status(code, detail + "; their creation was refused: " + why, true);
    }

    /** Joins the first few of {@code items} for a message. */
    static String listed(Collection<String> items) {
        return Phrases.firstOf(items, MAX_LISTED);
    }
}
