package io.minikafka.broker.filter;

/** A part of a condition. */
interface Expression {
    /** Returns one of the {@link Values}. */
    Object of(Candidate record);

    default boolean holdsFor(Candidate record) {
        return Boolean.TRUE.equals(of(record));
    }
}
