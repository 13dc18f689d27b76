package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the same tags as the file in a data directory, except those of earlier chains. */
final class MemoryOwnerFile implements OwnerFile {
    private static final int KEPT_ATTEMPTS = 16;

    final Set<String> acceptedLosses = new HashSet<>();
    private final Deque<Long> attempts = new ArrayDeque<>();
    private Set<Long> last = Set.of();
    private long tieredSince;
    private long lastDeletion;
    private boolean hasChain;

    MemoryOwnerFile copy() {
        MemoryOwnerFile copy = new MemoryOwnerFile();
        copy.attempts.addAll(attempts);
        copy.last = last;
        copy.hasChain = hasChain;
        copy.tieredSince = tieredSince;
        copy.lastDeletion = lastDeletion;
        return copy;
    }

    @Override
    public Set<Long> tags() {
        return Stream.concat(last.stream(), attempts.stream()).collect(Collectors.toSet());
    }

    @Override
    public void claim(long previousTag, long tag) {
        last = Set.of(previousTag);
        attempts.add(tag);
        if (attempts.size() > KEPT_ATTEMPTS) {
            attempts.remove();
        }
    }

    @Override
    public void follow(long tag) {
        if (!tags().contains(tag)) {
            claim(tag, tag);
        }
        hasChain = true;
    }

    @Override
    public boolean hasChain() {
        return hasChain;
    }

    @Override
    public void leaveChain() {
        hasChain = false;
    }

    @Override
    public boolean acceptsLoss(String partition) {
        return acceptedLosses.contains(partition);
    }

    @Override
    public void forgetLoss(String partition) {
        acceptedLosses.remove(partition);
    }

    @Override
    public long tieredSince() {
        return tieredSince;
    }

    @Override
    public void storeTieredSince(long number) {
        tieredSince = number;
    }

    @Override
    public long lastDeletion() {
        return lastDeletion;
    }

    @Override
    public void storeLastDeletion(long number) {
        lastDeletion = number;
    }
}
