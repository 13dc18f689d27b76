package io.minikafka.broker.storage;

/**
 * What a data folder can get that the {@link PreviousRelease} would misread, with the format that keeps that release out. A feature calls
 * {@link DataFolder#require} before it writes, and has a row in docs/internals/file-formats.md that begins with its description.
 */
public enum FolderFeature {
    ;

    /** The newest format that this release reads. */
    public static final int NEWEST_FORMAT = 8;

    private final int format;
    private final String description;

    @SuppressWarnings("UnusedMethod") // the table is empty until this release stores something new
    FolderFeature(int format, String description) {
        this.format = format;
        this.description = description;
    }

    public int format() {
        return format;
    }

    public String description() {
        return description;
    }
}
