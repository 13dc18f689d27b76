package io.minikafka.broker.start;

/** Ends a start that has restored its data directory. Its parts have read the empty directory, so the broker is built again. */
public final class DirectoryRestoredException extends RuntimeException {
    private static final long serialVersionUID = 1;
}
