package io.minikafka.common;

/** What the broker and the command line agree on about a redrive, which copies dead letters back into their queue. */
public final class Redrive {
    /**
     * The id of a share group with this suffix is the consumer group and the transactional id of its redrives. The offsets of such
     * a group never expire, because the next redrive would copy all earlier dead letters again.
     */
    public static final String SUFFIX = ".redrive";

    private Redrive() {}
}
