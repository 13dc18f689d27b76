package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.core.Brokers;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.Step;
import io.minikafka.broker.feature.bucket.core.StepResult;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Gives the driver the metadata, and carries its steps to the participants. A single broker has only its own.
 *
 * <p>Threads: that of the driver.
 */
final class ClusterBrokers implements Brokers {
    /** For the steps that may wait for the store. A broker that stops running ends the wait earlier. */
    private static final Duration LONG_STEP = Duration.ofMinutes(10);

    private static final Duration SHORT_STEP = Duration.ofSeconds(5);

    private final FeatureContext broker;
    private final MetadataStore metadata;
    private final BucketPeers peers;
    private final SharedDirectory directory;
    private final Function<Step, CompletableFuture<StepResult>> local;
    private volatile CompletableFuture<Void> nextImage = new CompletableFuture<>(); // replaced by the metadata thread
    private MetadataImage viewed; // null before the first view
    private Map<String, String> viewedSettings;
    private String viewedJson;
    private Map<PartitionId, Assignment> partitions;

    ClusterBrokers(
            FeatureContext broker,
            BucketPeers peers,
            SharedDirectory directory,
            Function<Step, CompletableFuture<StepResult>> local) {
        this.broker = broker;
        this.metadata = broker.metadata();
        this.peers = peers;
        this.directory = directory;
        this.local = local;
    }

    /** On the metadata thread. */
    void metadataChanged(MetadataImage before, MetadataImage after) {
        CompletableFuture<Void> waiting = nextImage;
        nextImage = new CompletableFuture<>();
        waiting.complete(null);
        before.brokers().forEach((id, was) -> {
            BrokerImage now = after.brokers().get(id);
            if (was.state() != BrokerImage.State.FENCED && (now == null || now.state() == BrokerImage.State.FENCED)) {
                peers.disconnect(id);
            }
        });
    }

    @Override
    @SuppressWarnings(
            "ReferenceEquality") // images are immutable, and comparing them would take as long as writing them
    public View view(long leastVersion) {
        MetadataImage image = awaitVersion(leastVersion);
        Map<String, String> settings = new DeletionSettings(broker.config(), image.brokerConfigs())
                .toSave(broker.registry().sharedRetention());
        if (image != viewed || !settings.equals(viewedSettings)) {
            partitions = new HashMap<>(); // earlier views keep theirs
            image.topics().values().forEach(this::add);
            viewedJson = SavedMetadata.toJson(image, broker.folder().format(), settings);
            viewedSettings = settings;
            viewed = image;
        }
        // Without a controller, brokers become unreachable although the image stays the same.
        Set<Integer> running = peers.participants();
        boolean hasAll =
                !metadata.isCluster() || running.containsAll(metadata.brokers().keySet());
        return new View(running, hasAll, viewedJson, partitions);
    }

    private void add(TopicImage topic) {
        for (TopicPartition id : topic.partitions()) {
            OptionalInt epoch = !metadata.isCluster()
                    ? OptionalInt.empty()
                    : OptionalInt.of(topic.replicas().get(id.partition()).leaderEpoch());
            partitions.put(
                    new PartitionId(topic.topicId(), id.partition()),
                    new Assignment(id.toString(), epoch, topic.isTiered()));
        }
    }

    private MetadataImage awaitVersion(long version) {
        while (true) {
            CompletableFuture<Void> changed = nextImage;
            MetadataImage image = metadata.image();
            if (image.version() >= version) {
                return image;
            }
            try {
                Failures.await(changed.copy().orTimeout(SHORT_STEP.toMillis(), TimeUnit.MILLISECONDS));
            } catch (BrokerException e) {
                throw Failures.repeat("the metadata of broker " + peers.self() + " is older than that of the others");
            }
        }
    }

    @Override
    public CompletableFuture<StepResult> ask(int id, Step step) {
        if (id == peers.self()) {
            return local.apply(step);
        }
        boolean usesStore = step.kind() == Step.Kind.FOLLOW || step.kind() == Step.Kind.UPLOAD;
        return peers.ask(id, directory.withProof(step, asObject(step)), usesStore ? LONG_STEP : SHORT_STEP)
                .thenApply(StepResult::read)
                .thenCompose(result -> directory.requireUploads(id, result));
    }

    static JsonObject asObject(Json.Writer value) {
        return Json.readTrustedObject("step", new ByteArrayInputStream(Json.bytes(value)));
    }
}
