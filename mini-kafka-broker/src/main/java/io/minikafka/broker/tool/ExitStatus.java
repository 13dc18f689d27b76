package io.minikafka.broker.tool;

/** The exit statuses of the broker's program and of its commands, other than 0 for success. */
public final class ExitStatus {

    public static final int FAILED = 1;
    public static final int USAGE = 2;

    private ExitStatus() {}
}
