package io.minikafka.broker.start;

import io.minikafka.broker.coordinator.NotYetException;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.broker.topic.config.StreamsSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** The configs of groups and brokers, as the group coordinator sees them. */
record MetadataGroupSettings(
        int brokerId, MetadataStore metadata, GroupSettings settings, int maxShareMembers, int maxStreamsMembers)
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
    public void requireStreamsGroups() {
        if (!metadata.mayHaveStreamsGroups()) {

            NotYetException.unless(
                    metadata.submit(new MetadataCommand.UseStreamsGroups()),
                    "the cluster has stored that it has streams groups");
        }
    }
}
