package io.minikafka.common.formats;

/** What a field of a schema takes. A reader of text without types, such as CSV, chooses the JSON of a value by it. */
public enum FieldKind {
    NULL,
    /** The field may be left out. */
    ABSENT,
    TEXT,
    NUMBER,
    BOOLEAN,
    /** A date, or a date and a time without a zone. */
    DATE,
    INSTANT,
    /** An object or an array. */
    STRUCTURE,
    /** Beside {@link #NUMBER}: the field takes no fraction, not even {@code .0}. */
    WHOLE
}
