package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.feature.queue.Queues;
import io.minikafka.broker.feature.queue.Worker;
import io.minikafka.broker.kafka.PartitionKey;
import io.minikafka.broker.kafka.SessionBudget;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.overload.BudgetWatch.Size;
import io.minikafka.broker.overload.BudgetWatch.Watched;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.request.Client;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The share sessions of a broker (KIP-932). A session has the partitions that a member of a share group fetches here, and the
 * {@link Worker} that holds its records. It ends with the connection that has opened it. Other connections of the same principal
 * may use it: franz-go acknowledges on one connection while it fetches on another.
 *
 * <p>Threads: any. The monitor of {@code sessions} guards everything, also the fields of each session.
 */
final class ShareSessions {
    static final int OPENING_EPOCH = 0;
    static final int FINAL_EPOCH = -1;

    /** Limits the partitions of a session, because each fetch checks all of them. */
    static final int MAX_PARTITIONS = 10_000;

    private static final int MAX_MEMBER_ID_CHARS = 36;

    private final Supplier<Queues> queues;
    private final SessionBudget budget;
    private final int maxSessions;
    private final Map<Member, Session> sessions = new HashMap<>();
    private final Map<ClientKey, Integer> countsByAddress = new HashMap<>();

    /** Identifies the session to which a request belongs. */
    record Member(String principal, String groupId, String memberId) {
        /** @throws BrokerException INVALID_REQUEST, GROUP_AUTHORIZATION_FAILED */
        static Member of(Client client, String groupId, String memberId) {
            if (groupId == null) {
                throw BrokerException.ofElement(ErrorCode.KAFKA_INVALID_REQUEST, "the request names no group");
            }
            client.access().require(AclOperation.READ, ResourceType.GROUP, groupId);
            int length = memberId == null ? 0 : memberId.length();
            if (length == 0 || length > MAX_MEMBER_ID_CHARS) {
                throw BrokerException.ofElement(
                        ErrorCode.KAFKA_INVALID_REQUEST,
                        "a member id of " + length + " characters; allowed: 1 to " + MAX_MEMBER_ID_CHARS);
            }
            return new Member(client.access().principal(), groupId, memberId);
        }
    }

    /** The session of one member. */
    final class Session implements ChannelFutureListener {
        final Worker worker;
        private final Member member;
        private final Channel channel;
        private final ClientKey address;
        private List<PartitionKey> partitions = List.of(); // replaced, never changed
        private int nextEpoch = 1;

        private Session(Member member, Client client, Worker worker) {
            this.member = member;
            this.channel = client.channel();
            this.address = ClientKey.of(client.remoteAddress());
            this.worker = worker;
        }

        /**
         * Applies the changes of a fetch, and returns the partitions.
         *
         * @throws BrokerException SHARE_SESSION_LIMIT_REACHED, which ends the session
         */
        List<PartitionKey> update(List<PartitionKey> added, List<PartitionKey> forgotten) {
            int count;
            synchronized (sessions) {
                if ((added.isEmpty() && forgotten.isEmpty()) || sessions.get(member) != this) {
                    return partitions;
                }
                Set<PartitionKey> next = new LinkedHashSet<>(partitions);
                next.addAll(added);
                forgotten.forEach(next::remove);
                count = next.size();
                if (replace(List.copyOf(next)) && count <= MAX_PARTITIONS) {
                    return partitions;
                }
            }
            end();
            throw BrokerException.ofElement(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                    "no room for a share session of " + count + " partitions; allowed: " + MAX_PARTITIONS
                            + ", within the share of the heap for all sessions");
        }

        /** Returns whether they fit into the budget. */
        private boolean replace(List<PartitionKey> next) {
            boolean fits = budget.resized(partitions.size(), next.size());
            partitions = next;
            return fits;
        }

        /** Ends the session. Acknowledgements in progress are applied first; then the records that the member still holds fail. */
        void end() {
            synchronized (sessions) {
                if (sessions.remove(member, this)) {
                    replace(List.of());
                    countsByAddress.computeIfPresent(address, (key, count) -> count == 1 ? null : count - 1);
                }
            }
            channel.closeFuture().removeListener(this);
            worker.leave();
        }

        @Override
        public void operationComplete(ChannelFuture closed) {
            end();
        }
    }

    ShareSessions(Supplier<Queues> queues, SessionBudget budget, int maxSessions) {
        this.queues = queues;
        this.budget = budget;
        this.maxSessions = maxSessions;
    }

    /**
     * Opens a session without partitions. A member that does so again on the same connection keeps its records.
     *
     * @throws BrokerException SHARE_SESSION_LIMIT_REACHED
     */
    Session open(Member member, Client client) {
        Session previous;
        synchronized (sessions) {
            previous = sessions.get(member);
            if (previous != null && previous.channel.equals(client.channel())) {
                previous.replace(List.of());
                previous.nextEpoch = 1;
                return previous;
            }
        }
        if (previous != null) { // the client has lost that connection, and the broker has not seen it yet
            previous.end();
        }
        Session session =
                new Session(member, client, queues.get().worker(client.access(), member.groupId, member.memberId));
        add(session);
        session.channel.closeFuture().addListener(session);
        return session;
    }

    /** Has the broker warn before it refuses sessions. */
    void watch(BudgetWatch budgets) {
        String action = "stop unused share consumers, or raise group.share.max.share.sessions";
        budgets.add(
                new Watched("share_sessions", "sessions", () -> counts().getSum(), maxSessions, Size.FIXED, action));
        budgets.add(new Watched(
                "share_sessions_of_address",
                "sessions for one address",
                () -> Math.max(0, counts().getMax()),
                maxOfAddress(),
                Size.FIXED,
                action));
    }

    private IntSummaryStatistics counts() {
        synchronized (sessions) {
            return countsByAddress.values().stream().mapToInt(Integer::intValue).summaryStatistics();
        }
    }

    private int maxOfAddress() {
        return Math.max(1, maxSessions / 2);
    }

    private void add(Session session) {
        synchronized (sessions) {
            if (sessions.size() >= maxSessions || countsByAddress.getOrDefault(session.address, 0) >= maxOfAddress()) {
                throw BrokerException.ofElement(
                        ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                        "too many share sessions; group.share.max.share.sessions allows " + maxSessions + ", and "
                                + maxOfAddress() + " of them for " + session.address);
            }
            if (sessions.putIfAbsent(session.member, session) != null) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_SHARE_SESSION_EPOCH, "another connection opens this share session too");
            }
            countsByAddress.merge(session.address, 1, Integer::sum);
        }
    }

    /**
     * The session for a request with its next epoch, or with the final one.
     *
     * @throws BrokerException SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH
     */
    Session next(Member member, int epoch) {
        if (epoch == OPENING_EPOCH) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_SHARE_SESSION_EPOCH, "epoch 0 opens a share session; allowed in ShareFetch only");
        }
        synchronized (sessions) {
            Session session = sessions.get(member);
            if (session == null) {
                throw BrokerException.ofElement(
                        ErrorCode.SHARE_SESSION_NOT_FOUND, "this member has no share session; epoch 0 opens one");
            }
            if (epoch != session.nextEpoch && epoch != FINAL_EPOCH) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_SHARE_SESSION_EPOCH,
                        "epoch " + epoch + " of a share session; allowed: " + session.nextEpoch);
            }
            session.nextEpoch = epoch == Integer.MAX_VALUE ? 1 : session.nextEpoch + 1;
            return session;
        }
    }
}
