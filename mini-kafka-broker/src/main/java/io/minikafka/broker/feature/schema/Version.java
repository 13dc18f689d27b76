package io.minikafka.broker.feature.schema;

import java.util.Comparator;

/** A version of a subject, with the id of its schema. */
record Version(String subject, int number, int id, boolean deleted) {
    static final Comparator<Version> ORDER =
            Comparator.comparing(Version::subject).thenComparingInt(Version::number);

    Version asDeleted() {
        return new Version(subject, number, id, true);
    }

    /** Names it in messages. */
    String text() {
        return "version " + number + " of subject " + subject;
    }
}
