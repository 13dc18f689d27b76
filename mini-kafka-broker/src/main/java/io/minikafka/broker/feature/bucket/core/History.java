package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The full restore points and take-overs of the history, and the remote segments that they name. It remembers them from one sweep to the
 * next, and each key once, so a long history costs a sweep no further requests.
 *
 * <p>Threads: one at a time.
 */
final class History {
    private final Bucket bucket;
    private List<Link> links = List.of(); // newest first

    /** {@code keys} may lack those that a newer link has. */
    private record Link(PointHead head, KeySet keys) {}

    History(Bucket bucket) {
        this.bucket = bucket;
    }

    /**
     * Goes back from {@code newest} to the first full restore point that {@code isBoundary} accepts and that no take-over passes over.
     * Returns empty if the chain ends before.
     */
    Optional<PointHead> readBackTo(PointHead newest, Predicate<PointHead> isBoundary) {
        boolean isRemembered = !links.isEmpty();
        Optional<PointHead> boundary = walk(newest, isBoundary);
        if (isRemembered && !links.isEmpty() && !isIntact(links.getLast().head)) {
            links = List.of(); // it was damaged meanwhile, or another driver has swept it
            return walk(newest, isBoundary);
        }
        return boundary;
    }

    List<PointHead> fullPoints() {
        return links.stream().map(Link::head).filter(PointHead::isFull).toList();
    }

    KeySet namedSegments() {
        return KeySet.union(links.stream().map(Link::keys).toList());
    }

    private Optional<PointHead> walk(PointHead newest, Predicate<PointHead> isBoundary) {
        List<Link> found = new ArrayList<>();
        extend(found, Optional.of(newest));
        long needed = Long.MAX_VALUE; // a take-over that is kept stands for a restore point that builds on this one
        for (int i = 0; i < found.size(); i++) {
            PointHead head = found.get(i).head;
            if (head.isTakeOver()) {
                needed = Math.min(needed, head.full());
            } else if (head.number() <= needed && isBoundary.test(head)) {
                links = List.copyOf(found.subList(0, i + 1));
                return Optional.of(head);
            }
            if (i == found.size() - 1) {
                extend(
                        found,
                        headOf(head.number() - 1)
                                .filter(previous -> previous.id().tag() == head.previousTag()));
            }
        }
        links = found;
        return Optional.empty();
    }

    /** Adds the link on which a restore point builds. If the remembered links begin with that one, they all follow. */
    private void extend(List<Link> found, Optional<PointHead> point) {
        point.flatMap(this::linkOf).ifPresent(link -> {
            boolean isKnown = !links.isEmpty() && links.get(0).head.id().equals(link.head.id());
            List<Link> newer = List.copyOf(found);
            for (Link added : isKnown ? links : List.of(link)) {
                KeySet keys = added.keys;
                for (Link one : newer) {
                    keys = keys.without(one.keys);
                }
                found.add(new Link(added.head, keys));
            }
        });
    }

    private Optional<Link> linkOf(PointHead point) {
        KeySet.Builder keys = new KeySet.Builder();
        if (point.isTakeOver()) {
            return Optional.of(new Link(point, keys.build()));
        }
        return Failures.unlessDamaged(() -> bucket.findOutline(
                        point.full(),
                        (id, segment) -> keys.add(segment.object(id).key())))
                .map(RestorePoint::head)
                .filter(PointHead::isFull)
                .map(head -> new Link(head, keys.build()));
    }

    private boolean isIntact(PointHead head) {
        return headOf(head.number()).filter(now -> now.id().equals(head.id())).isPresent();
    }

    private Optional<PointHead> headOf(long number) {
        return number < 1 ? Optional.empty() : bucket.findIntactHead(number);
    }
}
