package io.minikafka.broker.tool;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metadata.StandaloneImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderOwner;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The command {@code leave-cluster}, for a cluster that has lost most of its brokers for good, so that nobody can elect a
 * controller. What one broker has becomes that of a single broker, which can found a new cluster.
 */
public final class LeaveCluster {
    public static final String COMMAND = "leave-cluster";
    private static final String LOSE_DATA = "--lose-data";
    private static final String USAGE = """
            Usage: mini-kafka broker leave-cluster [--lose-data] OPTION...
            Turns a stopped broker into a single broker, after its cluster has permanently lost its quorum. Give the
            options with which the broker starts, such as --broker-id 1. Its next start with --cluster creates a new
            cluster. --lose-data accepts the loss of the partitions that only other brokers had.""";

    private LeaveCluster() {}

    /** Returns the exit status. */
    public static int run(String[] args, PrintStream out, PrintStream err, Supplier<QuorumLog.Opener> opener) {
        List<String> options = new ArrayList<>(List.of(args));
        boolean losesData = options.remove(LOSE_DATA);
        try {
            CommandLineOptions parsed = CommandLineOptions.parse(options.toArray(new String[0]));
            if (options.isEmpty() || parsed.answer().isPresent()) {
                (options.isEmpty() ? err : out).println(USAGE);
                return options.isEmpty() ? ExitStatus.USAGE : 0;
            }
            BrokerConfig config = parsed.config();
            if (!Files.exists(config.dataDir().resolve("meta.json"))) {
                err.println("leave-cluster: " + config.dataDir() + " is not the data folder of a broker");
                return ExitStatus.FAILED;
            }
            try (DataFolder folder = DataFolder.open(config.dataDir(), config.brokerId(), FileSystem.local())) {
                return leave(folder, config.brokerId(), losesData, opener, out, err);
            }
        } catch (ConfigException e) {
            err.println("leave-cluster: " + e.getMessage());
            return ExitStatus.USAGE;
        } catch (IOException | BrokerException e) {
            err.println("leave-cluster: " + e.getMessage());
            return ExitStatus.FAILED;
        }
    }

    private static int leave(
            DataFolder folder,
            int broker,
            boolean losesData,
            Supplier<QuorumLog.Opener> opener,
            PrintStream out,
            PrintStream err)
            throws IOException {
        Path log = folder.path().resolve("quorum");
        if (!folder.isInCluster() || !Files.exists(log)) {
            err.println("leave-cluster: " + folder.path() + " has no metadata of a cluster");
            return finished(folder, ExitStatus.FAILED);
        }
        MetadataImage image = opener.get().read(log);
        String lost = names(image, partition -> !partition.replicas().contains(broker));
        if (!lost.isEmpty() && !losesData) {
            err.println("leave-cluster: only other brokers had " + lost + "; " + LOSE_DATA + " gives them up");
            return finished(folder, ExitStatus.FAILED);
        }
        String behind = names(
                image,
                partition -> partition.replicas().contains(broker)
                        && !partition.isr().contains(broker)
                        && !partition.elr().contains(broker));
        LocalMetadata.write(folder.files(), folder.path().resolve("topics.json"), StandaloneImage.of(image, broker));
        folder.leaveCluster();
        out.println(
                "broker " + broker + " is a single broker now; its next start with --cluster founds a new cluster, for"
                        + " which the other brokers need empty folders");
        if (!lost.isEmpty()) {
            out.println("empty, because only other brokers had them: " + lost);
        }
        if (!behind.isEmpty()) {
            out.println("may lack their last records: " + behind);
        }
        return finished(folder, 0);
    }

    /** Opening the folder has removed the mark of a clean stop, which is still right. */
    private static int finished(DataFolder folder, int status) throws IOException {
        if (folder.stoppedCleanly()) {
            folder.markClean();
            folder.listFiles();
        }
        FolderOwner.takeOver(folder.path(), 1);
        return status;
    }

    private static String names(MetadataImage image, Predicate<PartitionImage> condition) {
        return image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(id -> condition.test(topic.replicas().get(id.partition()))))
                .map(TopicPartition::toString)
                .collect(Collectors.joining(", "));
    }
}
