package io.minikafka.broker.topic;

import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.overload.SingleFlight;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FileSystem.DiskSpace;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.LostOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes the data folder: the size of each log, and the free space of the disk.
 *
 * <p>Threads: any may call.
 */
public final class LogDirs {
    private final TopicRegistry registry;
    private final PartitionLosses losses;
    private final FileSystem files;
    private final Path folder;
    private final List<String> warnings;
    private final SingleFlight<DiskSpace> disk;

    /**
     * @param warnings what the start has found wrong with the choice of the folder
     * @param executor asks the file system, which may block
     */
    public LogDirs(
            TopicRegistry registry,
            PartitionLosses losses,
            FileSystem files,
            Path folder,
            List<String> warnings,
            Executor executor) {
        this.registry = registry;
        this.losses = losses;
        this.files = files;
        this.folder = folder;
        this.warnings = warnings;
        this.disk = new SingleFlight<>(() -> Busy.supplyOrRefuse("requests for this", this::readDisk, executor));
    }

    /**
     * How large the disk is, for {@link #describe}. Fails with KAFKA_STORAGE_ERROR if it does not answer.
     *
     * @throws BrokerException CLUSTER_AUTHORIZATION_FAILED
     */
    public CompletableFuture<DiskSpace> disk(Access access) {
        access.requireCluster(AclOperation.DESCRIBE);
        return disk.get();
    }

    private DiskSpace readDisk() {
        try {
            return files.diskSpace(folder);
        } catch (IOException e) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR, "the disk of " + folder + " does not tell its size: " + e, e);
        }
    }

    /** Describes the logs of these topics, or of all. That may take long. */
    public DescribeLogDirs.Result describe(Access access, Optional<List<String>> topics, DiskSpace space) {
        access.requireCluster(AclOperation.DESCRIBE);
        List<DescribeLogDirs.Partition> partitions = topics.map(
                        names -> names.stream().flatMap(this::ofTopic).toList())
                .orElseGet(() -> registry.partitions().stream()
                        .sorted(Comparator.comparing(Partition::id))
                        .map(this::of)
                        .toList());
        return new DescribeLogDirs.Result(
                folder.toAbsolutePath().toString(), space.totalBytes(), space.usableBytes(), partitions, warnings());
    }

    private List<String> warnings() {
        List<TopicPartition> unknown = registry.unknownFolders();
        if (unknown.isEmpty()) {
            return warnings;
        }
        String warning = folder + " has directories that belong to no partition of this broker: "
                + unknown.stream().map(TopicPartition::toString).collect(Collectors.joining(", "))
                + ". Look at them with mini-kafka dump-log, and delete them if you do not need their records";
        return Stream.concat(warnings.stream(), Stream.of(warning)).toList();
    }

    /** The partitions that this broker has. Another broker may have the others. */
    private Stream<DescribeLogDirs.Partition> ofTopic(String topic) {
        int count = registry.partitionCount(topic);
        return count == 0
                ? Stream.of(DescribeLogDirs.Partition.failed(
                        new TopicPartition(topic, -1),
                        new RpcError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic + " does not exist")))
                : IntStream.range(0, count)
                        .mapToObj(partition -> registry.replica(new TopicPartition(topic, partition)))
                        .flatMap(Optional::stream)
                        .map(this::of);
    }

    private DescribeLogDirs.Partition of(Partition partition) {
        List<LostOffsets> lost = losses.describe(partition);
        Fetch.Offsets offsets = partition.offsets();
        long end = partition.log().logEndOffset();
        String described = lost.stream().map(loss -> loss.description).collect(Collectors.joining("; "));
        return new DescribeLogDirs.Partition(
                        partition.id(),
                        offsets.logStartOffset,
                        end,
                        offsets.highWatermark,
                        offsets.lastStableOffset,
                        partition.log().sizeInBytes(),
                        partition.log().segmentCount(),
                        lost.isEmpty() ? partition.log().damage().loss() : Optional.of(described),
                        lost,
                        Optional.empty())
                .withMarkers(end - partition.numberOf(end));
    }
}
