package io.minikafka.common.error;

/** A fact about a failure that a program may act on. Its message is for people, and may be reworded. */
public enum ErrorDetail {
    /** Who lacks the permission, such as {@code User:ann}. */
    PRINCIPAL("principal"),
    /** The parameter of the request that skips the check which could not be made, such as {@code force}. */
    SKIPPED_BY("skippedBy"),
    /** What has no room left, such as {@code bucket}. */
    FULL("full");

    private final String field;

    ErrorDetail(String field) {
        this.field = field;
    }

    /** The name in the {@code data} of a JSON-RPC error. */
    public String field() {
        return field;
    }
}
