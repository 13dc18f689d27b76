package io.minikafka.broker.request;

/** Offloaded work gives up its thread, and {@link Offload} calls it again later. It is no failure, so it has no stack trace. */
public final class YieldException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isLong;

    private YieldException(String message, boolean isLong) {
        super(message, null, false, false);
        this.isLong = isLong;
    }

    /** The work has used up its time slice. */
    public static YieldException sliceOver() {
        return new YieldException("the time slice is over", false);
    }

    /** The work proves long. It is called again on the thread for such work, where it may take its time. */
    public static YieldException longWork() {
        return new YieldException("this is long work", true);
    }

    boolean isLong() {
        return isLong;
    }
}
