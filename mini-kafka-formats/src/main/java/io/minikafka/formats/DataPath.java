package io.minikafka.formats;

import io.minikafka.common.formats.FormatException;
import java.util.function.Supplier;

/** A place in a record, such as {@code /items/0/price}. Its text is only made for a message that somebody reads. */
public final class DataPath {
    public static final DataPath ROOT = new DataPath(null, "");

    private static final int MAX_COMPARISON_DEPTH = 500;

    private final DataPath parent;
    private final Object name;

    private DataPath(DataPath parent, Object name) {
        this.parent = parent;
        this.name = name;
    }

    /** Ends a comparison before the stack does: named types and references nest deeper than their text. */
    public static void checkComparisonDepth(int depth) {
        if (depth > MAX_COMPARISON_DEPTH) {
            throw new FormatException("their types are nested more than " + MAX_COMPARISON_DEPTH + " deep");
        }
    }

    public DataPath child(Object nameOrIndex) {
        return new DataPath(this, nameOrIndex);
    }

    /** A message about this place. Most are never read, since a union tries one branch after the other. */
    @SuppressWarnings("AnnotateFormatMethod") // its annotation would be a dependency
    public Supplier<String> says(String format, Object... arguments) {
        return () -> "at " + this + ": " + format.formatted(arguments);
    }

    @Override
    public String toString() {
        return parent == null ? "/" : (parent.parent == null ? "" : parent.toString()) + "/" + name;
    }
}
