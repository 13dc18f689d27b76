package io.minikafka.it.soak;

/**
 * What a worker knows about one delivery of a job. It happened at some moment from {@code fromMs} to {@code untilMs}, on the wall
 * clock that all processes of this machine share.
 */
record JobEvent(Type type, int job, int deliveryCount, long fromMs, long untilMs) {
    enum Type {
        /** The broker has locked the job for a worker. */
        DELIVERED,
        /** The worker is about to acknowledge. It may never learn whether that applies. */
        ACCEPTING,
        RELEASING,
        REJECTING,
        /** The broker has confirmed the acknowledgement. */
        ACCEPTED,
        RELEASED,
        REJECTED,
        /** The broker has made a dead letter. */
        COPIED
    }

    static JobEvent parse(String line) {
        String[] words = line.split(" ", -1);
        return new JobEvent(
                Type.valueOf(words[0]),
                Integer.parseInt(words[1]),
                Integer.parseInt(words[2]),
                Long.parseLong(words[3]),
                Long.parseLong(words[4]));
    }

    @Override
    public String toString() {
        return type + " " + job + " " + deliveryCount + " " + fromMs + " " + untilMs;
    }
}
