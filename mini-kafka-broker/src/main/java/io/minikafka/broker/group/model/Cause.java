package io.minikafka.broker.group.model;

import java.util.Optional;

/**
 * Why a group changed.
 *
 * @param memberId the member that caused it, if it was a single one
 * @param detail what happened, for people, with its numbers; cut if it is long
 * @param pollIntervalMs the {@code max.poll.interval.ms} of a member that left without a reason, otherwise 0
 */
public record Cause(Kind kind, Optional<String> memberId, String detail, int pollIntervalMs) {
    public Cause {
        detail = RequestChecks.oneLine(detail);
    }

    public Cause(Kind kind, Optional<String> memberId, String detail) {
        this(kind, memberId, detail, 0);
    }

    /** The kinds of causes. Their words are part of the protocol: append only. */
    public enum Kind {
        JOINED("joined"),
        TOOK_OVER("took over"),
        LEFT("left"),
        SESSION_EXPIRED("session timeout"),
        POLL_INTERVAL_EXCEEDED("max poll interval"),
        REBALANCE_TIMEOUT("rebalance timeout"),
        SUBSCRIPTION_CHANGED("subscription changed"),
        ASSIGNOR_CHANGED("assignor changed"),
        TOPIC_CREATED("topic created"),
        TOPIC_GREW("topic grew"),
        TOPIC_DELETED("topic deleted"),
        TOPIC_RECREATED("topic re-created"),
        LOADED("broker started"),
        REQUESTED("requested"),
        /** Never told: members revoke partitions because of an earlier cause, which changed the target assignment. */
        REVOKED("revoked");

        private final String wireName;

        Kind(String wireName) {
            this.wireName = wireName;
        }

        public String wireName() {
            return wireName;
        }
    }

    public static Cause of(Kind kind, String memberId, String detail) {
        return new Cause(kind, Optional.of(memberId), detail);
    }

    /** The broker was started, and continues with the group as it was stored. */
    public static Cause loaded() {
        return new Cause(Kind.LOADED, Optional.empty(), "the broker was started");
    }

    /** Somebody has requested a rebalance, for example a test, although nothing has changed. */
    public static Cause requested() {
        return new Cause(Kind.REQUESTED, Optional.empty(), "a rebalance was requested");
    }

    /** The members that have joined during the initial delay get their first assignment. */
    public static Cause delayEnded() {
        return new Cause(Kind.JOINED, Optional.empty(), "the initial rebalance delay has ended");
    }

    /** A config that the {@code AssignmentPolicy} follows has changed. */
    public static Cause reconfigured(String detail) {
        return new Cause(Kind.ASSIGNOR_CHANGED, Optional.empty(), detail);
    }

    public static Cause revoked(Member member) {
        return of(Kind.REVOKED, member.id(), member.name() + " revoked partitions");
    }

    /** For a member that gave no reason for leaving. Clients send {@code max.poll.interval.ms} as their rebalance timeout. */
    public Cause unexplained(int rebalanceTimeoutMs) {
        return new Cause(kind, memberId, detail, rebalanceTimeoutMs);
    }

    @Override
    public String toString() {
        return detail;
    }
}
