package io.minikafka.broker.feature.mirror.source;

import io.minikafka.broker.feature.mirror.source.Source.Group;
import io.minikafka.broker.feature.mirror.source.Source.Groups;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.client.DescribeShareGroupOffsetsRequest;
import io.minikafka.wire.client.ListGroupsRequest;
import io.minikafka.wire.client.MetadataResponse;
import io.minikafka.wire.client.OffsetFetchRequest;
import io.minikafka.wire.client.OffsetFetchResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** One reading of the offsets of all groups. Each broker lists the groups that it coordinates, and is asked for their offsets. */
final class SourceGroups {
    private static final int FIRST_WITH_STABLE = 7;
    private static final int FIRST_WITH_MANY_GROUPS = 8;
    private static final int LAST_WITH_TOPIC_NAMES = 9;
    private static final int GROUPS_IN_A_REQUEST = 100;
    private static final String SHARE = "share";
    private static final String STREAMS = "streams";
    /** Only a source with a share coordinator has this API: Apache Kafka does, and Mini Kafka does not. */
    private static final int READ_SHARE_GROUP_STATE_SUMMARY = 87;
    /** The states of a group without members. A source that does not report states sends the empty string. */
    private static final Set<String> WITHOUT_MEMBERS = Set.of("", "Empty", "Dead");

    private final Set<String> topics;
    private final Set<String> expected;
    private final boolean requireStable;
    private final Map<String, Group> groups = new HashMap<>();
    private final Set<String> listed = new TreeSet<>();
    private final Set<String> missing = new LinkedHashSet<>();
    private final Set<String> denied = new TreeSet<>();

    SourceGroups(Collection<String> topics, Collection<String> expected, boolean requireStable) {
        this.topics = Set.copyOf(topics);
        this.expected = Set.copyOf(expected);
        this.requireStable = requireStable;
    }

    CompletableFuture<Groups> read(SourceBrokers brokers) {
        return brokers.allMetadata() // asking for one topic would be logged there as a refusal
                .thenCompose(metadata -> {
                    if (metadata.topics.stream()
                            .filter(topic -> "__consumer_offsets".equals(topic.name))
                            .flatMap(topic -> topic.partitions.stream())
                            .anyMatch(each -> each.leaderId < 0)) {
                        missing.add(
                                "some groups of the source have no coordinator: a part of __consumer_offsets has no leader");
                    }
                    return atEach(brokers, metadata, this::readListed)
                            .thenCompose(done -> atEach(brokers, metadata, this::readUnlisted));
                })
                .thenCompose(done -> SourceSettings.mayDescribeCluster(brokers))
                .thenApply(listsAll -> new Groups(groups, List.copyOf(missing), denied, listsAll));
    }

    private CompletableFuture<Void> atEach(
            SourceBrokers brokers, MetadataResponse metadata, Function<SourceLink, CompletableFuture<Void>> read) {
        return CompletableFuture.allOf(metadata.brokers.stream()
                .map(broker -> brokers.of(broker.nodeId, read).exceptionally(failure -> {
                    missing.add(BrokerException.of(failure).getMessage());
                    return null;
                }))
                .toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> readListed(SourceLink link) {
        return link.ask(ListGroupsRequest.API, new ListGroupsRequest()).thenCompose(response -> {
            SourceErrors.check(response.errorCode, "list", "its groups", "DESCRIBE on the groups");
            Reading reading = new Reading(link);
            for (var group : response.groups) {
                boolean isShare = SHARE.equalsIgnoreCase(group.groupType) || SHARE.equals(group.protocolType);
                listed.add(group.groupId);
                Draft draft = reading.add(group.groupId, !isShare, isShare);
                draft.hasMembers = !WITHOUT_MEMBERS.contains(group.groupState);
                if (STREAMS.equalsIgnoreCase(group.groupType)) {
                    draft.type = Group.Type.STREAMS;
                }
            }
            return reading.run();
        });
    }

    /**
     * Asks for the expected groups that no broker has listed. Only a group's coordinator answers without an error. The group's type
     * is unknown, so both committed offsets and share offsets are requested.
     */
    private CompletableFuture<Void> readUnlisted(SourceLink link) {
        List<String> unlisted =
                expected.stream().filter(id -> !listed.contains(id)).toList();
        return link.offers(DescribeShareGroupOffsetsRequest.API.key(), 0).thenCompose(hasShareGroups -> {
            Reading reading = new Reading(link);
            unlisted.forEach(id -> reading.add(id, true, hasShareGroups));
            return reading.run();
        });
    }

    /** What one broker has said about one group so far. */
    private final class Draft {
        final String id;
        final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        final Map<TopicPartition, Long> lags = new HashMap<>();
        final Set<TopicPartition> notBegun = new TreeSet<>();
        int unanswered;
        Group.Type type = Group.Type.CONSUMER;
        boolean hasMembers;
        boolean lagsIncludeDeleted;
        boolean readsOtherTopics;
        boolean isComplete = true;

        Draft(String id) {
            this.id = id;
        }

        /** A group that is not found was deleted, or is of the other type. */
        void answered(short error) {
            boolean isElsewhere = error == ErrorCode.NOT_COORDINATOR.number() && !listed.contains(id);
            if (!isElsewhere && (error == ErrorCode.GROUP_ID_NOT_FOUND.number() || isFine(error))) {
                unanswered--;
            }
        }

        void add(TopicPartition partition, short error, long offset, String metadata) {
            if (!topics.contains(partition.topic())) {
                readsOtherTopics = true;
            } else if (!isFine(error)) {
                isComplete = false;
            } else if (offset >= 0) {
                offsets.put(partition, new OffsetAndMetadata(offset, metadata == null ? "" : metadata));
            } else if (type == Group.Type.SHARE) {
                notBegun.add(partition);
            }
        }

        private boolean isFine(short error) {
            SourceErrors.of(error, "name the offsets of group", id, "DESCRIBE on the topics")
                    .ifPresent(refusal -> {
                        if (refusal.code() == ErrorCode.GROUP_AUTHORIZATION_FAILED) {
                            denied.add(id);
                        } else {
                            missing.add(refusal.getMessage());
                        }
                    });
            return error == 0;
        }
    }

    /** Asks one broker for the offsets of some groups, with one request at a time. */
    private final class Reading {
        private final SourceLink link;
        private final Map<String, Draft> drafts = new HashMap<>();
        private final Queue<String> forCommits = new ArrayDeque<>();
        private final Queue<String> forStarts = new ArrayDeque<>();

        Reading(SourceLink link) {
            this.link = link;
        }

        Draft add(String id, boolean mayHaveCommits, boolean mayBeShare) {
            Draft draft = drafts.computeIfAbsent(id, Draft::new);
            draft.type = mayHaveCommits ? Group.Type.CONSUMER : Group.Type.SHARE;
            if (mayHaveCommits) {
                forCommits.add(id);
                draft.unanswered++;
            }
            if (mayBeShare) {
                forStarts.add(id);
                draft.unanswered++;
            }
            return draft;
        }

        CompletableFuture<Void> run() {
            return readRest()
                    .thenRun(() -> drafts.values().stream()
                            .filter(one -> one.unanswered == 0)
                            .forEach(one -> groups.put(
                                    one.id,
                                    new Group(
                                            one.type,
                                            one.hasMembers,
                                            one.offsets,
                                            one.lags,
                                            one.lagsIncludeDeleted,
                                            one.notBegun,
                                            one.readsOtherTopics,
                                            one.isComplete))));
        }

        private CompletableFuture<Void> readRest() {
            if (forCommits.isEmpty() && forStarts.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> next = forCommits.isEmpty()
                    ? link.offers(READ_SHARE_GROUP_STATE_SUMMARY, 0).thenCompose(this::readStarts)
                    : readCommits();
            return next.thenCompose(done -> readRest());
        }

        private CompletableFuture<Void> readCommits() {
            Draft first = drafts.get(forCommits.element());
            return link.call(OffsetFetchRequest.API, LAST_WITH_TOPIC_NAMES, 0, this::commitsRequest)
                    .thenAccept(reply -> addCommits(first, reply.withoutFrame()));
        }

        /** A null list of topics asks for all that a group has committed, which is mostly less than all partitions of a mirror. */
        private OffsetFetchRequest commitsRequest(int version) {
            OffsetFetchRequest request = new OffsetFetchRequest();
            request.requireStable = requireStable && version >= FIRST_WITH_STABLE;
            if (version < FIRST_WITH_MANY_GROUPS) {
                request.groupId = forCommits.remove();
                request.topics = null;
                return request;
            }
            request.groups = new ArrayList<>();
            while (!forCommits.isEmpty() && request.groups.size() < GROUPS_IN_A_REQUEST) {
                var group = new OffsetFetchRequest.OffsetFetchRequestGroup();
                group.groupId = forCommits.remove();
                group.topics = null;
                request.groups.add(group);
            }
            return request;
        }

        /** Older versions have the offsets of the {@code first} group outside of the list of groups. */
        private void addCommits(Draft first, OffsetFetchResponse response) {
            if (response.groups.isEmpty()) {
                first.answered(response.errorCode);
            }
            response.topics.forEach(topic -> topic.partitions.forEach(each -> first.add(
                    new TopicPartition(topic.name, each.partitionIndex),
                    each.errorCode,
                    each.committedOffset,
                    each.metadata)));
            for (var group : response.groups) {
                Draft draft = drafts.computeIfAbsent(group.groupId, Draft::new);
                draft.answered(group.errorCode);
                group.topics.forEach(topic -> topic.partitions.forEach(each -> draft.add(
                        new TopicPartition(topic.name, each.partitionIndex),
                        each.errorCode,
                        each.committedOffset,
                        each.metadata)));
            }
        }

        /**
         * Older releases of Mini Kafka also report a lag of 0 while the leader of a partition does not answer its coordinator.
         * That lag is left out, because it would skip jobs, and the start offsets of Mini Kafka are exact without it.
         */
        private CompletableFuture<Void> readStarts(boolean hasShareCoordinator) {
            DescribeShareGroupOffsetsRequest request = new DescribeShareGroupOffsetsRequest();
            request.groups = new ArrayList<>();
            while (!forStarts.isEmpty() && request.groups.size() < GROUPS_IN_A_REQUEST) {
                var group = new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup();
                group.groupId = forStarts.remove();
                group.topics = null;
                request.groups.add(group);
            }
            return link.ask(DescribeShareGroupOffsetsRequest.API, request).thenAccept(response -> {
                for (var group : response.groups) {
                    Draft draft = drafts.computeIfAbsent(group.groupId, Draft::new);
                    draft.answered(group.errorCode);
                    draft.lagsIncludeDeleted = hasShareCoordinator;
                    if (!group.topics.isEmpty()) {
                        draft.type = Group.Type.SHARE;
                    }
                    group.topics.forEach(topic -> topic.partitions.forEach(each -> {
                        TopicPartition partition = new TopicPartition(topic.topicName, each.partitionIndex);
                        draft.add(partition, each.errorCode, each.startOffset, "");
                        if ((each.lag > 0 || (each.lag == 0 && hasShareCoordinator))
                                && draft.offsets.containsKey(partition)) {
                            draft.lags.put(partition, each.lag);
                        }
                    }));
                }
            });
        }
    }
}
