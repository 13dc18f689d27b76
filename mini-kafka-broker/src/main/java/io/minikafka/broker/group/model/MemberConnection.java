package io.minikafka.broker.group.model;

import io.minikafka.broker.security.Access;

/** The connection of a group member. For any thread. */
public interface MemberConnection {
    /** The peer's address; empty if it is no longer known. */
    String host();

    /** What the peer may do. */
    Access access();

    boolean isOpen();

    /** Whether a living member keeps it open. False if each request may use another connection. */
    boolean isKeptOpen();

    /** Tells the peer that the next heartbeat of this member will get a new assignment. Never blocks or fails. */
    void groupChanged(String groupId, String memberId);
}
