package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ClassicRules;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.model.MemberSubscription;
import io.minikafka.broker.group.model.MigrationPolicy;
import io.minikafka.broker.group.model.Ownership;
import io.minikafka.broker.group.model.TopicRegex;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which members of the classic group protocol may be in a consumer group, and what they are there. */
final class ClassicUpgrade {
    /**
     * Assignors of common clients which only distribute partitions. The broker can replace them even if their assignments
     * have user data, and a consumer group can have members with different ones.
     */
    private static final Set<String> PLAIN_ASSIGNORS =
            Set.of("range", "roundrobin", "sticky", "cooperative-sticky", "RoundRobinAssigner");

    /** Kafka Streams cannot work without the user data of its assignor. That is known before its first assignment. */
    private static final String STREAMS_ASSIGNOR = "stream";

    private static final String MALFORMED = "the embedded consumer protocol is malformed.";
    private static final String CUSTOM_ASSIGNOR = "an unsupported custom assignor is in use. Please refer to the"
            + " documentation or switch to a default assignor before re-attempting the upgrade.";

    private ClassicUpgrade() {}

    /**
     * Checks whether the sender may be a member of the consumer group.
     *
     * @throws BrokerException INCONSISTENT_GROUP_PROTOCOL if not
     */
    static void checkJoin(JoinGroup request, Membership now, MigrationPolicy policy) {
        if (policy == MigrationPolicy.DISABLED) {
            throw inconsistent("group.consumer.migration.policy is disabled, so classic members cannot join");
        }
        ClassicMember sender = request.member();
        ClassicRules.checkCount(sender.protocols());
        Set<String> shared = names(sender.protocols());
        if (!request.protocolType().equals(ConsumerProtocol.TYPE) || shared.isEmpty()) {
            throw inconsistent("only consumers can join, and Kafka Streams cannot");
        }
        boolean allPlain = hasPlainAssignor(sender.protocols());
        for (Member other : now.members()) {
            List<Protocol> protocols = other.subscription().protocols();
            boolean isSender = other.id().equals(sender.id())
                    || (other.identity().instanceId().isPresent()
                            && other.identity()
                                    .instanceId()
                                    .equals(sender.identity().instanceId()));
            if (!isSender && !protocols.isEmpty()) {
                shared.retainAll(names(protocols));
                allPlain &= hasPlainAssignor(protocols);
            }
        }
        if (shared.isEmpty() && !allPlain) {
            throw inconsistent("its classic members do not all support one of " + names(sender.protocols()));
        }
    }

    private static Set<String> names(List<Protocol> protocols) {
        Set<String> names = new TreeSet<>();
        protocols.forEach(protocol -> names.add(protocol.name()));
        names.remove(STREAMS_ASSIGNOR);
        return names;
    }

    private static boolean hasPlainAssignor(List<Protocol> protocols) {
        return protocols.stream().anyMatch(protocol -> PLAIN_ASSIGNORS.contains(protocol.name()));
    }

    private static BrokerException inconsistent(String reason) {
        return new BrokerException(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL, "the group uses the consumer group protocol; " + reason);
    }

    /**
     * The assignor that the member prefers of those that the broker can replace.
     *
     * @throws BrokerException INCONSISTENT_GROUP_PROTOCOL if there is none
     */
    static Protocol protocol(JoinGroup request) {
        return protocol(request.member())
                .orElseThrow(() -> inconsistent("the broker cannot read the subscription of the member"));
    }

    private static Optional<Protocol> protocol(ClassicMember member) {
        return member.protocols().stream()
                .filter(protocol -> !protocol.name().equals(STREAMS_ASSIGNOR)
                        && ConsumerProtocol.topics(protocol.metadata()).isPresent())
                .findFirst();
    }

    /**
     * The members of a classic group as those of a consumer group.
     *
     * @param now maybe in the middle of a rebalance
     * @param last after the last complete one: some may have revoked their partitions since, and say so when they join again
     * @throws BrokerException GROUP_ID_NOT_FOUND, with Kafka's message, if the broker may not assign their partitions
     */
    static List<Member> members(
            String groupId, MigrationPolicy policy, ClassicMembers now, ClassicMembers last, GroupTopics topics) {
        if (!policy.allowsUpgrade()) {
            throw refusal(groupId, "online upgrade is disabled.");
        }
        if (!now.generation().protocolType().equals(ConsumerProtocol.TYPE)) {
            throw refusal(groupId, "the group does not use the consumer embedded protocol.");
        }
        Map<TopicPartition, String> owners = owners(groupId, last);
        List<Member> members = new ArrayList<>();
        for (ClassicMember member : now.members().values()) {
            if (names(member.protocols()).isEmpty()) {
                throw refusal(groupId, CUSTOM_ASSIGNOR);
            }
            Protocol protocol = protocol(member).orElseThrow(() -> refusal(groupId, MALFORMED));
            members.add(member(member, protocol, now.generation().of(member.id()), owners, topics));
        }
        return members;
    }

    /** Refuses assignments that say more than which one member owns each partition. */
    private static Map<TopicPartition, String> owners(String groupId, ClassicMembers last) {
        boolean isPlain = PLAIN_ASSIGNORS.contains(last.generation().protocol());
        Map<TopicPartition, String> owners = new HashMap<>();
        for (ClassicMember member : last.members().values()) {
            Set<TopicPartition> assigned =
                    ConsumerProtocol.partitions(member.assignment()).orElseThrow(() -> refusal(groupId, MALFORMED));
            boolean isShared = assigned.stream().anyMatch(owners::containsKey);
            if (isShared || (!isPlain && ConsumerProtocol.hasUserData(member.assignment()))) {
                throw refusal(groupId, CUSTOM_ASSIGNOR);
            }
            assigned.forEach(partition -> owners.put(partition, member.id()));
        }
        return owners;
    }

    private static BrokerException refusal(String groupId, String reason) {
        return new BrokerException(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Cannot upgrade classic group " + groupId + " to consumer group because " + reason);
    }

    private static Member member(
            ClassicMember member,
            Protocol protocol,
            int generation,
            Map<TopicPartition, String> owners,
            GroupTopics topics) {
        MemberSubscription subscription = new MemberSubscription(
                ConsumerProtocol.topics(protocol.metadata()).orElseThrow(),
                TopicRegex.NONE,
                Optional.empty(),
                member.rebalanceTimeoutMs(),
                member.sessionTimeoutMs(),
                member.protocols());
        SortedMap<TopicPartition, Ownership> owned = new TreeMap<>();
        owners.forEach((partition, owner) -> {
            if (owner.equals(member.id())) {
                topics.topicOf(partition)
                        .ifPresent(topic -> owned.put(partition, Ownership.assigned(topic.id(), generation)));
            }
        });
        return new Member(member.identity(), subscription, generation, 0, owned, MemberDetails.NONE);
    }
}
