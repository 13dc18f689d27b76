package io.minikafka.broker.group;

import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Budget: the estimated heap of the members and offsets of all groups, with an account for each group and a sum for each
 * {@link ClientKey}. A change that would exceed a limit is refused.
 *
 * <p>Threads: the coordinator's owner.
 */
public final class GroupMemory {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMemory.class);

    /** One group can take this part of the limit, so that capacity is left for others. */
    private static final int GROUP_PART = 4;

    /**
     * The last part is reserved for groups with members, of clients that have less than half of the limit. One client can
     * make up any number of groups, and their offsets stay for days.
     */
    private static final int LAST_PART = 4;

    /** Rough sizes of the objects and map entries around a string, a partition, an offset and a member. */
    private static final int STRING_BYTES = 100;

    private static final int PARTITION_BYTES = 300;
    private static final int OFFSET_BYTES = 250;
    private static final int MEMBER_BYTES = 1_000;

    /** For groups that no client has used since the start. */
    private static final ClientKey NO_CLIENT = ClientKey.of("");

    private final OncePerMinute refusals = new OncePerMinute();
    private final long limitBytes;
    private final Map<ClientKey, Long> bytesByClient = new HashMap<>();
    private long usedBytes;

    GroupMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** What the members or the offsets of one group take. */
    public final class Account {
        private final String groupId;
        private ClientKey client = NO_CLIENT;
        private long bytes;

        private Account(String groupId) {
            this.groupId = groupId;
        }

        /** From now on, this memory counts for the {@link ClientKey} of {@code host}. */
        public void usedBy(String host) {
            ClientKey next = ClientKey.of(host);
            if (!next.equals(client)) {
                long all = bytes;
                set(0);
                client = next;
                set(all);
            }
        }

        /**
         * Checks whether it may become this large.
         *
         * @throws BrokerException with this code if not
         */
        public void check(long newBytes, ErrorCode code) {
            check(newBytes, code, allowedBytes());
        }

        /** Whether {@link #check} would refuse any growth. */
        public boolean isFull() {
            return bytes >= limitBytes / GROUP_PART || usedBytes >= allowedBytes();
        }

        private long allowedBytes() {
            boolean hasMost = bytesByClient.getOrDefault(client, 0L) > limitBytes / 2;
            return hasMost ? limitBytes - limitBytes / LAST_PART : limitBytes;
        }

        /** As {@link #check}, for a group without members: it gets nothing of the reserve. */
        public void checkWithoutMembers(long newBytes, ErrorCode code) {
            check(newBytes, code, limitBytes - limitBytes / LAST_PART);
        }

        private void check(long newBytes, ErrorCode code, long allowedBytes) {
            if (newBytes <= bytes) {
                return;
            }
            if (newBytes > limitBytes / GROUP_PART) {
                throw refusal(
                        code,
                        "group " + groupId + " would take " + newBytes + " bytes of memory; allowed for one group: "
                                + limitBytes / GROUP_PART + " (a quarter of group.memory.max.bytes)");
            }
            if (usedBytes - bytes + newBytes > allowedBytes) {
                throw refusal(
                        code,
                        "with this change of group " + groupId + ", all groups would take "
                                + (usedBytes - bytes + newBytes) + " bytes of memory; allowed: " + allowedBytes
                                + " (group.memory.max.bytes"
                                + (allowedBytes < limitBytes
                                        ? "; the last quarter is for groups with members, of clients that have less)"
                                        : ")")
                                + ". Delete groups that nobody needs, or raise this limit");
            }
        }

        public void set(long newBytes) {
            usedBytes += newBytes - bytes;
            long ofClient = bytesByClient.getOrDefault(client, 0L) + newBytes - bytes;
            if (ofClient == 0) {
                bytesByClient.remove(client);
            } else {
                bytesByClient.put(client, ofClient);
            }
            bytes = newBytes;
        }

        public long bytes() {
            return bytes;
        }
    }

    private BrokerException refusal(ErrorCode code, String message) {
        refusals.say(unsaid ->
                LOG.warn("Refusing a request for a group{}: {}", OncePerMinute.more(unsaid, "such requests"), message));
        return BrokerException.ofElement(code, message);
    }

    public Account account(String groupId) {
        return new Account(groupId);
    }

    boolean isExceeded() {
        return usedBytes > limitBytes;
    }

    /** Without its topic names, which {@link Subscriptions} counts. */
    static long bytesOf(Member member) {
        return bytesOf(member.identity())
                + bytesOf(member.subscription().protocols())
                + member.details().bytes()
                + (long) PARTITION_BYTES * member.owned().size();
    }

    static long bytesOf(ClassicMembers members) {
        return (long) MEMBER_BYTES * members.pending().size()
                + members.members().values().stream()
                        .mapToLong(GroupMemory::bytesOf)
                        .sum();
    }

    private static long bytesOf(ClassicMember member) {
        return bytesOf(member.identity()) + member.assignment().size() + bytesOf(member.protocols());
    }

    private static long bytesOf(List<Protocol> protocols) {
        return protocols.stream()
                .mapToLong(protocol -> STRING_BYTES
                        + protocol.name().length()
                        + protocol.metadata().size())
                .sum();
    }

    static long bytesOf(CommittedOffset offset) {
        return (long) OFFSET_BYTES + offset.metadata().length();
    }

    public static long bytesOf(MemberIdentity identity) {
        return (long) MEMBER_BYTES
                + identity.memberId().length()
                + identity.clientId().length()
                + identity.instanceId().map(String::length).orElse(0);
    }
}
