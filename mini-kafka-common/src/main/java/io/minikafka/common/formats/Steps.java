package io.minikafka.common.formats;

/** Counts the work of one comparison or one record, and ends it at the limit. Not thread-safe. */
public final class Steps {
    public static final int MAX = 1_000_000;
    /** How many objects and arrays of a record may be inside each other. */
    public static final int MAX_DATA_DEPTH = 100;

    private final int max;
    private long taken;

    public Steps() {
        this(MAX);
    }

    /** For work that has to end before {@link #MAX} steps. */
    public Steps(int max) {
        this.max = max;
    }

    public boolean isUsedUp() {
        return taken > max;
    }

    /** Throws a {@link FormatException} above the limit. */
    public void take() {
        take(1);
    }

    /** Throws a {@link FormatException} above the limit. */
    public void take(int count) {
        taken += count;
        check();
    }

    /** Throws again, for a caller whose library may have caught the exception. */
    public void check() {
        if (isUsedUp()) {
            throw new FormatException.NoJson("this takes more than " + max
                    + " steps (values, references followed, and characters that patterns read)");
        }
    }

    /** The same text, which takes a step whenever a matcher reads one of its characters or its length. */
    public CharSequence counting(String text) {
        return new CharSequence() {
            @Override
            public char charAt(int index) {
                take();
                return text.charAt(index);
            }

            @Override
            public int length() {
                take();
                return text.length();
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                return text.subSequence(start, end);
            }

            @Override
            public String toString() {
                return text;
            }
        };
    }

    /** The outermost object or array has the depth 1. */
    public static void checkDepth(int depth) {
        if (depth > MAX_DATA_DEPTH) {
            throw new FormatException.NoJson("the data is nested more than " + MAX_DATA_DEPTH + " deep");
        }
    }
}
