package io.minikafka.consumer.listener;

/** What a {@link Listener} is doing. If several states apply, it reports the first of them. */
public enum ListenerState {
    /** A failure has stopped it, or is stopping it. */
    FAILED,
    /** It was closed. */
    STOPPED,
    /** It is being closed, and waits for its handlers or its last commit. */
    STOPPING,
    /** Its group has not answered yet, or has not answered the last two heartbeats. The listener keeps trying. */
    CONNECTING,
    /** The application has {@linkplain Listener#pause paused} it. */
    PAUSED,
    /** A handler, the retries of a record, a deserializer, an open transaction or the commit of outputs take longer than the {@link ListenerBuilder#stallTimeout}. */
    STALLED,
    /** It handles records, or waits for them. */
    RUNNING;

    /** True for {@link #RUNNING} and {@link #PAUSED}. */
    public boolean isHealthy() {
        return this == RUNNING || this == PAUSED;
    }
}
