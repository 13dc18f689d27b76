package io.minikafka.broker.group.store;

import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Budget: the estimated heap of all that groups keep, with accounts for each group and a sum for each {@link ClientKey}. A change that
 * would exceed a limit first evicts the history of rebalances, and then idle groups without offsets. If that is not enough, it is refused.
 * {@code HeapChargesTest} compares the estimates with the heap.
 *
 * <p>Threads: the coordinator's owner. Any thread may call {@link #keptBytes}, {@link #keptBytesForLargeClient} and {@link #largestGroupBytes}, and read the limits.
 */
public final class GroupMemory {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMemory.class);

    /** One group can take this part of the limit, so that capacity is left for others. */
    private static final int GROUP_PART = 4;

    /**
     * The last part is reserved for groups with members. One client can make up any number of groups, and their offsets stay for days.
     * A client with more than half of the limit gets only half of the reserve, but not less: all applications may be on its host.
     */
    private static final int LAST_PART = 4;

    /** The history of all groups takes at most this part, even if more is free. */
    private static final int HISTORY_PART = 4;

    /** Rough sizes of the objects and map entries around a string, a partition, an offset, a member and an idle group. */
    private static final int STRING_BYTES = 100;

    private static final int PARTITION_BYTES = 200;
    private static final int OFFSET_BYTES = 110;
    private static final int MEMBER_BYTES = 1_000;
    private static final int GROUP_BYTES = 310;

    /** For groups that no client has used since the start. */
    private static final ClientKey NO_CLIENT = ClientKey.of("");

    private final OncePerMinute refusals = new OncePerMinute();
    private final long limitBytes;
    private final Map<ClientKey, Client> clients = new HashMap<>(); // those with a charge
    final EvictionQueue historyOfIdleGroups = new EvictionQueue();
    final EvictionQueue historyOfLiveGroups = new EvictionQueue();
    public final EvictionQueue groupsWithoutOffsets = new EvictionQueue();
    private final Set<Account> large = new HashSet<>(); // those with a tenth of a group's part, so there are few
    private volatile long largestGroupBytes; // written by the owner
    private Client largeClient; // the last one that had more than half of the limit; null if none had
    private volatile long keptBytesForLargeClient; // written by the owner
    private long usedBytes; // of all accounts, which do not include the history
    private long movedLimitBytes; // 0 unless the stored groups exceed the limit
    private long memberBytes; // the part of usedBytes that members take
    private volatile long keptBytes; // written by the owner

    /** The sum of one client. Its accounts share the key. */
    private static final class Client {
        private final ClientKey key;
        private long bytes;
        private long memberBytes;

        Client(ClientKey key) {
            this.key = key;
        }
    }

    public GroupMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** What the members or the stored state of one group take. */
    public final class Account {
        private final String groupId;
        private final boolean isOfMembers;
        private ClientKey client = NO_CLIENT;
        private long bytes;

        private Account(String groupId, boolean isOfMembers) {
            this.groupId = groupId;
            this.isOfMembers = isOfMembers;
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
            check(newBytes, code, allowedForLiveGroups());
        }

        /**
         * Checks the size of members. The reserve is there for those of a stored group even if stored offsets take more than their part, as
         * they may after an upgrade or a failover.
         */
        public void checkMembers(long newBytes, boolean isStored) {
            long ownMemberBytes =
                    (clients.containsKey(client) ? clients.get(client).memberBytes : 0) - bytes + newBytes;
            boolean fitsReserve = isStored
                    && memberBytes - bytes + newBytes <= reserveBytes()
                    && ownMemberBytes <= reserveBytes() - withheldBytes();
            check(
                    newBytes,
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    fitsReserve ? Long.MAX_VALUE : limitBytes - withheldBytes());
        }

        /** Whether {@link #check} would refuse any growth. */
        public boolean isFull() {
            return bytes >= groupLimitBytes() || usedBytes - groupsWithoutOffsets.bytes() >= allowedForLiveGroups();
        }

        /** The part of the reserve that this client has to leave to others. */
        private long withheldBytes() {
            return clients.containsKey(client) && clients.get(client).bytes > limitBytes / 2 ? reserveBytes() / 2 : 0;
        }

        /** If the stored groups take more than the limit, as they may after an upgrade, the reserve lies beyond them. */
        private long allowedForLiveGroups() {
            if (usedBytes <= limitBytes) {
                movedLimitBytes = 0;
            } else if (movedLimitBytes == 0) {
                movedLimitBytes = usedBytes + reserveBytes();
            }
            return Math.max(limitBytes, movedLimitBytes) - withheldBytes();
        }

        /** As {@link #check}, for a group without members: it gets nothing of the reserve. */
        public void checkWithoutMembers(long newBytes, ErrorCode code) {
            check(newBytes, code, refusalBytes());
        }

        private void check(long newBytes, ErrorCode code, long allowedBytes) {
            if (newBytes <= bytes) {
                return;
            }
            if (newBytes > groupLimitBytes()) {
                throw refusal(
                        code,
                        "group " + groupId + " would take " + newBytes + " bytes of memory; allowed for one group: "
                                + groupLimitBytes() + " (a quarter of group.memory.max.bytes)");
            }
            makeRoom(Math.min(allowedBytes, limitBytes) - (newBytes - bytes));
            if (usedBytes - bytes + newBytes > allowedBytes) {
                throw refusal(
                        code,
                        "with this change of group " + groupId + ", all groups would take "
                                + (usedBytes - bytes + newBytes) + " bytes of memory; allowed: " + allowedBytes
                                + " (group.memory.max.bytes"
                                + (allowedBytes < limitBytes
                                        ? "; the last quarter is for groups with members; an address that uses over half of the memory gets half of that)"
                                        : ")")
                                + ". Delete groups that nobody needs, or raise this limit");
            }
        }

        public void set(long newBytes) {
            usedBytes += newBytes - bytes;
            memberBytes += isOfMembers ? newBytes - bytes : 0;
            Client payer = clients.computeIfAbsent(client, Client::new);
            client = payer.key;
            payer.bytes += newBytes - bytes;
            payer.memberBytes += isOfMembers ? newBytes - bytes : 0;
            if (payer.bytes > limitBytes / 2) {
                largeClient = payer;
            }
            if (payer.bytes == 0) {
                clients.remove(client);
            }
            bytes = newBytes;
            boolean isLarge = newBytes > groupLimitBytes() / 10;
            if (isLarge) {
                large.add(this);
            }
            if (isLarge || large.remove(this)) {
                largestGroupBytes =
                        large.stream().mapToLong(Account::bytes).max().orElse(0);
            }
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

    /** For what a group stores. */
    public Account account(String groupId) {
        return new Account(groupId, false);
    }

    public Account accountOfMembers(String groupId) {
        return new Account(groupId, true);
    }

    /** Evicts until all groups take at most this much, or nothing more can be evicted. */
    private void makeRoom(long targetBytes) {
        boolean hasEvicted = true;
        while (hasEvicted && chargedBytes() > targetBytes) {
            hasEvicted = evictHistory() || groupsWithoutOffsets.evictFirst();
        }
    }

    /** Follows each event of a group: keeps the history within its part and the limit, and publishes {@link #keptBytes}. */
    public void settle() {
        boolean hasEvicted = true;
        while (hasEvicted && historyBytes() > Math.min(limitBytes / HISTORY_PART, limitBytes - usedBytes)) {
            hasEvicted = evictHistory();
        }
        keptBytes = usedBytes - groupsWithoutOffsets.bytes();
        keptBytesForLargeClient = largeClient != null && largeClient.bytes > limitBytes / 2 ? keptBytes : 0;
    }

    private boolean evictHistory() {
        return historyOfIdleGroups.evictFirst() || historyOfLiveGroups.evictFirst();
    }

    private long historyBytes() {
        return historyOfIdleGroups.bytes() + historyOfLiveGroups.bytes();
    }

    public long chargedBytes() {
        return usedBytes + historyBytes();
    }

    /** The part of the charge that cannot be evicted. */
    public long keptBytes() {
        return keptBytes;
    }

    /** What counts against {@link #largeClientLimitBytes}; 0 while no client has more than half of the limit. */
    public long keptBytesForLargeClient() {
        return keptBytesForLargeClient;
    }

    /** The charge at which such a client has used its half of the reserve. */
    public long largeClientLimitBytes() {
        return limitBytes - reserveBytes() / 2;
    }

    /** The most that counts against {@link #groupLimitBytes}; 0 while no group has a tenth of that. */
    public long largestGroupBytes() {
        return largestGroupBytes;
    }

    /** The limit for the members of one group, and for what it stores. */
    public long groupLimitBytes() {
        return limitBytes / GROUP_PART;
    }

    public long limitBytes() {
        return limitBytes;
    }

    /** The charge at which the first requests are refused. */
    public long refusalBytes() {
        return limitBytes - reserveBytes();
    }

    private long reserveBytes() {
        return limitBytes / LAST_PART;
    }

    public boolean areMembersTooLarge() {
        return memberBytes > limitBytes;
    }

    /** What a group takes that has no members, offsets or history. */
    public static long bytesOfGroup(String groupId) {
        return GROUP_BYTES + textBytes(groupId);
    }

    /** Java stores a text with two bytes per character unless all of it is Latin-1. */
    static long textBytes(String text) {
        return text.chars().allMatch(c -> c <= 0xff) ? text.length() : 2L * text.length();
    }

    /** Without its topic names, which {@code Subscriptions} counts. */
    public static long bytesOf(Member member) {
        return bytesOf(member.identity())
                + bytesOf(member.subscription().protocols())
                + member.details().bytes()
                + (long) PARTITION_BYTES * member.owned().size();
    }

    public static long bytesOf(ClassicMembers members) {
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

    public static long bytesOf(CommittedOffset offset) {
        return OFFSET_BYTES + (offset.metadata().isEmpty() ? 0 : STRING_BYTES / 2 + textBytes(offset.metadata()));
    }

    public static long bytesOf(MemberIdentity identity) {
        return (long) MEMBER_BYTES
                + identity.memberId().length()
                + identity.clientId().length()
                + identity.instanceId().map(String::length).orElse(0);
    }
}
