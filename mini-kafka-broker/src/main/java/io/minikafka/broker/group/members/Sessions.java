package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.Ownership;
import io.minikafka.broker.security.Access;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * When each member of one consumer group was last heard, and on which connection. Is empty after a start of the broker.
 * On the coordinator's owner only.
 */
final class Sessions {
    private final CoordinatorClock clock;
    private final Map<String, Session> sessions = new HashMap<>();

    Sessions(CoordinatorClock clock) {
        this.clock = clock;
    }

    private static final class Session {
        private Optional<MemberConnection> connection = Optional.empty();
        private long heardNanos;
        private boolean notified;
        private boolean released;
        private MemberHeartbeat.Client client; // null until it is heard
        private int seenUnderEpoch;
    }

    /** A member that has not been heard since the group was loaded. */
    void resume(String memberId) {
        sessions.computeIfAbsent(memberId, id -> new Session()).heardNanos = clock.nanos();
    }

    void heard(String memberId, MemberHeartbeat.Client client, MemberConnection from) {
        Session session = sessions.computeIfAbsent(memberId, id -> new Session());
        session.client = client;
        session.heardNanos = clock.nanos();
        session.notified = false;
        session.released = false;
        if (from.isOpen() || session.connection.isEmpty()) {
            session.connection =
                    Optional.of(from); // a late heartbeat on a closed connection does not replace the new one
        }
    }

    /** What the member may do; everything if it has not been heard since the group was loaded. */
    Access access(String memberId) {
        return Optional.ofNullable(sessions.get(memberId))
                .flatMap(session -> session.connection)
                .map(MemberConnection::access)
                .orElse(Access.BROKER);
    }

    /** With the classic protocol, on the same connection as before. */
    void heard(String memberId) {
        Session session = sessions.get(memberId);
        session.client = MemberHeartbeat.Client.CLASSIC;
        session.heardNanos = clock.nanos();
        session.released = false;
    }

    /** The member has used its current epoch, so it has received the answer with it. */
    void seenUnder(Member member) {
        sessions.get(member.id()).seenUnderEpoch = member.epoch();
    }

    boolean wasSeenUnder(Member member) {
        return sessions.get(member.id()).seenUnderEpoch == member.epoch();
    }

    void end(String memberId) {
        sessions.remove(memberId);
    }

    /** A static member has stopped for a restart: the next process may take its place at once. */
    void released(String memberId) {
        sessions.get(memberId).released = true;
    }

    /** Whether the member has sent a ConsumerGroupHeartbeat of Kafka's protocol since the group was loaded. */
    boolean usesKafkaProtocol(String memberId) {
        return sessions.get(memberId).client == MemberHeartbeat.Client.KAFKA;
    }

    /** Whether the member was heard with the classic protocol since the group was loaded. */
    boolean usesClassicProtocol(String memberId) {
        return sessions.get(memberId).client == MemberHeartbeat.Client.CLASSIC;
    }

    /** Whether a static member holds its instance id until it leaves or its session ends, as in Kafka's protocol. */
    boolean holdsInstanceForSession(Member member) {
        Session session = sessions.get(member.id());
        return usesKafkaProtocol(member.id()) && !session.released;
    }

    /** Whether the process of a static member seems to have ended, so that the next one may take its place. */
    boolean isGone(Member member, long graceMs) {
        Session session = sessions.get(member.id());
        return session.released
                || session.connection
                        .filter(MemberConnection::isKeptOpen)
                        .map(connection -> !connection.isOpen())
                        .orElseGet(() -> silentNanos(member) >= TimeUnit.MILLISECONDS.toNanos(graceMs));
    }

    /** Tells the member that it has a new assignment: once, until it is heard again. */
    void notify(String groupId, String memberId) {
        Session session = sessions.get(memberId);
        if (!session.notified
                && session.connection.map(MemberConnection::isOpen).orElse(false)) {
            session.notified = true;
            session.connection.get().groupChanged(groupId, memberId);
        }
    }

    /** All sessions begin now, because the broker itself stood still and could not hear any member. */
    void beginAnew() {
        sessions.values().forEach(session -> session.heardNanos = clock.nanos());
    }

    long silentNanos(Member member) {
        return clock.nanosOf(member.identity().clientId()) - sessions.get(member.id()).heardNanos;
    }

    List<Member> missing(Collection<Member> members) {
        return members.stream()
                .filter(member -> silentNanos(member) >= sessionNanos(member))
                .toList();
    }

    List<Member> notRevokedInTime(Collection<Member> members) {
        return members.stream().filter(member -> leftNanos(member) <= 0).toList();
    }

    /** The time that the member still has for what the group awaits of it, or {@code Long.MAX_VALUE} if there is nothing. */
    private long leftNanos(Member member) {
        OptionalLong awaited = member.details().awaitedSinceNanos();
        long least = awaited.isPresent() ? leftNanos(member, awaited.getAsLong()) : Long.MAX_VALUE;
        for (Ownership ownership : member.owned().values()) {
            if (!ownership.assigned()) {
                least = Math.min(least, leftNanos(member, ownership.revokedNanos()));
            }
        }
        return least;
    }

    private long leftNanos(Member member, long sinceNanos) {
        return rebalanceNanos(member) - (clock.nanosOf(member.identity().clientId()) - sinceNanos);
    }

    /** The next time at which one of the two methods above may find a member. */
    OptionalLong nextDeadlineNanos(Collection<Member> members) {
        long least = Long.MAX_VALUE; // from now
        for (Member member : members) {
            least = Math.min(least, sessionNanos(member) - silentNanos(member));
            least = Math.min(least, leftNanos(member));
        }
        return least == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(clock.nanos() + least);
    }

    private static long sessionNanos(Member member) {
        return TimeUnit.MILLISECONDS.toNanos(member.subscription().sessionTimeoutMs());
    }

    private static long rebalanceNanos(Member member) {
        return TimeUnit.MILLISECONDS.toNanos(member.subscription().rebalanceTimeoutMs());
    }
}
