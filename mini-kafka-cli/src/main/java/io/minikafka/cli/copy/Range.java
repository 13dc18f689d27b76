package io.minikafka.cli.copy;

/** The offsets of a source partition from {@code from} to just before {@code until}. */
record Range(int partition, long from, long until) {
    long size() {
        return until - from;
    }
}
