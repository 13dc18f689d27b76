package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Gives groups of every type the configs that they have at the source. On the mirror thread. */
record GroupConfigCopy(TargetCluster cluster, GroupChanges changes, GroupSettings settings) {
    CompletableFuture<?> copy(
            MirrorImage mirror,
            Source source,
            Source.Configured configured,
            Source.Groups groups,
            SyncProblems problems) {
        if (configured.listing() == Source.Listing.NO_GROUP_CONFIGS) {
            return CompletableFuture.completedFuture(null);
        }
        ConfigFollower follower = new ConfigFollower(
                "group",
                cluster.image().groupConfigs().byGroup().keySet(),
                id -> cluster.image().groupConfigs().stored(id),
                changes::alterIfUnchanged,
                new Fingerprints(cluster, mirror, MirrorHistory.Kind.GROUP_CONFIGS),
                problems);
        Set<String> keepingRecords = cluster.image().topicsOf(mirror.name()).stream()
                .flatMap(topic -> QueueTopics.consumedBy(topic).stream())
                .collect(Collectors.toSet());
        problems.beginAtFirstRecord.addAll(keepingRecords);
        Set<String> ids = concerned(configured, groups);
        ids.addAll(keepingRecords);
        ids.addAll(follower.followed());
        return source.groupConfigs(ids)
                .thenCompose(all -> cluster.forEach(
                        List.copyOf(ids),
                        id -> problems.attempt(follower.notCopied(id), () -> {
                            Source.Configs theirs = all.get(id);
                            Source.Group group = groups.byId().get(id);
                            Map<String, String> wanted =
                                    wanted(theirs, group == null ? Map.of() : decisiveDefaults(group.type()));
                            Source.Config reset = theirs.values().get("share.auto.offset.reset");
                            if (reset != null && reset.value().equals("earliest")) {
                                problems.beginAtFirstRecord.add(id);
                            }
                            return follow(mirror, follower, id, wanted);
                        })))
                .thenCompose(done -> follower.finish());
    }

    /**
     * Copies the configs of one group. A group that is used here loses none, because it may have moved here and then been deleted at
     * the source.
     */
    private CompletableFuture<Void> follow(
            MirrorImage mirror, ConfigFollower follower, String id, Map<String, String> theirs) {
        MetadataImage image = cluster.image();
        Map<String, String> ours = image.groupConfigs().stored(id);
        Map<String, String> wanted = image.groupConfigs()
                .copyOf(
                        id,
                        theirs,
                        topic -> image.topic(topic)
                                .filter(found -> found.isCopiedBy(mirror.name()))
                                .isPresent());
        if (!follower.isFollowed(id, ours) || wanted.keySet().containsAll(ours.keySet())) {
            return follower.follow(id, ours, wanted);
        }
        return new LocalGroups(cluster).isUsedHere(mirror, id).thenCompose(isUsed -> {
            Map<String, String> kept = new TreeMap<>(isUsed ? ours : Map.of());
            Map<String, String> copied = new TreeMap<>(wanted);
            if (wanted.containsKey(GroupConfigs.DEAD_LETTER_TOPIC)) {
                kept.remove(GroupConfigs.DEAD_LETTER_USER); // the source says who has named that topic
            } else if (kept.containsKey(GroupConfigs.DEAD_LETTER_TOPIC) && !GroupConfigs.omitsDeadRecords(wanted)) {
                // Without a dead-letter topic, the source checks nobody who turns this on.
                copied.remove(GroupConfigs.COPY_RECORD);
            }
            kept.putAll(copied);
            return follower.follow(id, ours, kept);
        });
    }

    /** The groups that may have configs, except those that are known to read only other topics. One without offsets may read any. */
    private static Set<String> concerned(Source.Configured configured, Source.Groups groups) {
        Set<String> ids = new TreeSet<>(configured.groups());
        groups.byId().forEach((id, group) -> {
            if (group.readsOtherTopics()
                    && group.offsets().isEmpty()
                    && group.notBegun().isEmpty()) {
                ids.remove(id);
            } else if (group.type() != Source.Group.Type.CONSUMER || configured.listing() != Source.Listing.LISTED) {
                ids.add(id);
            }
        });
        return ids;
    }

    /** Our defaults for the configs that must not change when a group of this type moves. */
    private Map<String, Integer> decisiveDefaults(Source.Group.Type type) {
        return switch (type) {
            case CONSUMER -> Map.of();
            case SHARE -> {
                ShareSettings defaults = settings.share("");
                yield Map.of(
                        "share.delivery.count.limit",
                        defaults.deliveryLimit(),
                        "share.record.lock.duration.ms",
                        defaults.lockMs());
            }
            case STREAMS ->
                Map.of(
                        "streams.num.standby.replicas",
                        settings.streams("", Integer.MAX_VALUE).standbyReplicas());
        };
    }

    /** Returns the group's own configs at the source, and the source's defaults that differ from the {@code decisive} ones here. */
    static Map<String, String> wanted(Source.Configs theirs, Map<String, Integer> decisive) {
        Source.throwIf(theirs.error().filter(error -> !isWithoutConfigs(error)));
        Map<String, String> wanted = new TreeMap<>();
        theirs.values().forEach((name, config) -> {
            boolean differs = decisive.containsKey(name)
                    && !config.value().equals(decisive.get(name).toString());
            if (config.origin() == Source.Origin.OWN || differs) {
                wanted.put(name, config.value());
            }
        });
        Source.Config copyRecord = theirs.values().get(GroupConfigs.COPY_RECORD);
        if (GroupConfigs.namesDeadLetterTopic(wanted)
                && copyRecord != null
                && copyRecord.value().equals("false")) {
            wanted.put(GroupConfigs.COPY_RECORD, "false"); // the default of KIP-1191, but not ours
        }
        return wanted;
    }

    /** A source refuses to describe a group that cannot have configs there, such as the one with the empty id. */
    private static boolean isWithoutConfigs(BrokerException error) {
        return error.code() == ErrorCode.KAFKA_INVALID_REQUEST || error.code() == ErrorCode.INVALID_GROUP_ID;
    }
}
