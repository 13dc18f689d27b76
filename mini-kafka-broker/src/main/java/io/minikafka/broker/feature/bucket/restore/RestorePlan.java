package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.SavedMetadata;
import io.minikafka.broker.feature.bucket.core.Chain;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.ListedLosses;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.restore.RestoreOptions.Flag;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a restore will download, after the checks that need no download.
 *
 * @param chain without the records that stay in the bucket
 * @param losses what a listing shows to be lost. The download adds to it
 */
record RestorePlan(Chain chain, MetadataImage image, Map<PartitionId, TopicPartition> partitions, LossReport losses) {

    /** Throws if something is lost, unless the options accept that. */
    static RestorePlan of(Source source, PointHead point, RestoreOptions options) {
        Chain saved = Chain.load(source.bucket(), point, source.requests());
        MetadataImage image = SavedMetadata.read(saved.catalog().metadata());
        Map<PartitionId, TopicPartition> partitions = wanted(image, options);
        Chain toDownload = options.has(Flag.COPY)
                ? saved
                : saved.withoutOldRecordsOf(image.topics().values().stream()
                        .filter(TopicImage::isTiered)
                        .map(TopicImage::topicId)
                        .collect(Collectors.toSet()));
        LossReport losses = new LossReport(options.has(Flag.ACCEPT_INCOMPLETE));
        saved.losses().forEach(losses::note);
        ListedLosses.find(
                source.bucket(),
                options.has(Flag.TAKE_OVER) ? saved : toDownload,
                partitions.keySet(),
                source.requests(),
                lost -> losses.add(partitions.get(lost.partition()), lost));
        losses.requireAccepted();
        return new RestorePlan(toDownload, image, partitions, losses);
    }

    private static Map<PartitionId, TopicPartition> wanted(MetadataImage image, RestoreOptions options) {
        for (Pattern pattern : options.topics()) {
            if (image.topics().keySet().stream().noneMatch(pattern.asMatchPredicate())) {
                throw Failures.lasting("no topic of that restore point matches --topics "
                        + pattern.pattern().replace(".*", "*").replace("\\.", ".")
                        + "; a deleted topic needs an earlier --at");
            }
        }
        Map<PartitionId, TopicPartition> partitions = new HashMap<>();
        for (TopicImage topic : image.topics().values()) {
            for (TopicPartition partition : topic.partitions()) {
                if (options.partition().map(partition::equals).orElseGet(() -> options.wants(topic))) {
                    partitions.put(new PartitionId(topic.topicId(), partition.partition()), partition);
                }
            }
        }
        return partitions;
    }

    PointHead point() {
        return chain.catalog().head();
    }

    Map<String, String> settings() {
        return SavedMetadata.settings(chain.catalog().metadata());
    }

    long bytes() {
        return partitions.keySet().stream()
                .mapToLong(id -> chain.catalog().partition(id).bytes())
                .sum();
    }

    String summary() {
        long count = partitions.values().stream()
                .filter(partition -> partition.partition() == 0
                        && !image.existing(partition.topic()).isInternal())
                .count();
        return Source.describe(point()) + ": " + count + (count == 1 ? " topic, " : " topics, ")
                + RestoreProgress.size(bytes());
    }
}
