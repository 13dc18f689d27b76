package io.minikafka.broker;

import io.minikafka.broker.coordinator.NotYetException;
import io.minikafka.broker.group.LiveSettings;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.broker.topic.config.StreamsSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** The configs of groups and the formats of brokers, as the group coordinator sees them. */
record MetadataGroupSettings(
        int brokerId,
        MetadataStore metadata,
        GroupSettings settings,
        int maxShareMembers,
        int maxStreamsMembers,
        Consumer<FolderFeature> folderFormat)
        implements LiveSettings {
    @Override
    public OptionalInt consumerSessionTimeoutMs(String groupId) {
        return settings.consumerSessionTimeoutMs(groupId);
    }

    @Override
    public OptionalInt consumerHeartbeatIntervalMs(String groupId) {
        return settings.consumerHeartbeatIntervalMs(groupId);
    }

    @Override
    public ShareMembership share(String groupId) {
        ShareSettings share = settings.share(groupId);
        return new ShareMembership(share.sessionTimeoutMs(), share.heartbeatIntervalMs(), maxShareMembers);
    }

    @Override
    public StreamsSettings streams(String groupId) {
        return settings.streams(groupId, maxStreamsMembers);
    }

    @Override
    public Optional<Duration> offsetsRetention() {
        return metadata.image()
                .brokerConfigs()
                .value(brokerId, BrokerConfigs.OFFSETS_RETENTION)
                .map(minutes -> Duration.ofMinutes(Long.parseLong(minutes.trim())));
    }

    @Override
    public boolean isDeletionPaused() {
        return metadata.image().brokerConfigs().pausesDeletion();
    }

    @Override
    public boolean isMirrored(String topic) {
        MetadataImage image = metadata.image();
        return !image.mirrors().isEmpty()
                && image.topic(topic).flatMap(TopicImage::mirror).isPresent();
    }

    @Override
    public Optional<String> deadLetterTopic(String groupId) {
        return settings.share(groupId).deadLetterTopic();
    }

    @Override
    public boolean allowsRevocationsInSameEpoch() {
        return metadata.brokers().values().stream()
                .allMatch(broker -> broker.format() >= MetadataFormat.REVOCATIONS_IN_SAME_EPOCH);
    }

    @Override
    public void requireSettledLists() {
        NotYetException.unless(
                metadata.useFormat(MetadataFormat.SETTLED_DEAD_LETTERS),
                "the cluster has stored that it has lists of settled dead letters");
        folderFormat.accept(FolderFeature.SETTLED_DEAD_LETTERS);
    }

    @Override
    public void requireShareGroups() {
        NotYetException.unless(
                metadata.useFormat(MetadataFormat.QUEUES), "the cluster has stored that it has share groups");
    }

    @Override
    public void requireStreamsGroups() {
        if (!metadata.mayHaveStreamsGroups()) {
            MetadataCommand command =
                    MetadataFormat.requireAll(metadata.image().brokers(), new MetadataCommand.UseStreamsGroups());
            NotYetException.unless(metadata.submit(command), "the cluster has stored that it has streams groups");
        }
    }
}
