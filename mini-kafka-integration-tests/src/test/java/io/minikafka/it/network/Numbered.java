package io.minikafka.it.network;

/**
 * The value of a record. Each writer numbers its records in each partition.
 *
 * @param sentNanos by the clock of this process, which has all clients
 */
record Numbered(String writer, int partition, long number, long sentNanos) {
    /** No record fits into a packet that passes an MTU black hole. */
    private static final String PADDING = "x".repeat(2000);

    static Numbered parse(String value) {
        String[] words = value.split(" ", -1);
        return new Numbered(words[0], Integer.parseInt(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
    }

    String value() {
        return writer + " " + partition + " " + number + " " + sentNanos + " " + PADDING;
    }
}
