package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.CommandJson;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.api.ChangeMetadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Keeps this broker out of a cluster with brokers from before the {@link PreviousRelease}. At its first start, it has the cluster store the
 * format of that release. An older broker cannot read this request, and a controller of the previous release refuses it while an older one
 * is registered. Once the format is stored, no older broker can register or apply the metadata, so none can become the controller.
 *
 * <p>Threads: the one that starts the broker.
 */
final class OlderBrokers {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long PAUSE_MS = 200;

    private OlderBrokers() {}

    /** Whether an earlier start has made sure of it. */
    static boolean areExcluded(DataFolder folder) {
        return folder.isInCluster() && folder.format() >= PreviousRelease.FOLDER_FORMAT;
    }

    static ChangeMetadata.Request exclusion(String clusterId) {
        Json.Writer command =
                out -> CommandJson.write(out, new MetadataCommand.UseFormat(PreviousRelease.METADATA_FORMAT));
        return new ChangeMetadata.Request(clusterId, command, false);
    }

    /**
     * Throws if an older broker runs at one of the addresses. Called before this broker votes or stores any metadata. Waits until a majority
     * has answered, because older voters that start later could elect this broker, and would then store a format that ends them for good.
     */
    static void requireNone(Collection<InetSocketAddress> addresses, Peers peers, String clusterId)
            throws InterruptedException {
        WaitReason waiting = new WaitReason();
        while (true) {
            List<CompletableFuture<ChangeMetadata.Result>> answers = addresses.stream()
                    .map(address -> peers.ask(address, exclusion(clusterId), TIMEOUT))
                    .toList();
            answers.forEach(OlderBrokers::requireNoRefusal);
            boolean isStored = answers.stream().anyMatch(answer -> !answer.isCompletedExceptionally());
            if (isStored || 2 * answers.stream().filter(OlderBrokers::isAnswer).count() > addresses.size()) {
                return;
            }
            waiting.set("the first start after an upgrade needs a majority of cluster.brokers; "
                    + Survey.of(peers, addresses).join().missing(List.of()));
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** A broker that waits as this one does answers NOT_CONTROLLER. The registration reports a failure that no retry can end. */
    private static boolean isAnswer(CompletableFuture<?> failed) {
        ErrorCode code = failed.handle(
                        (result, failure) -> BrokerException.of(failure).code())
                .join();
        return code == ErrorCode.NOT_CONTROLLER || !code.retriable();
    }

    /** Waits for the answer to an {@link #exclusion}, and throws if it shows an older broker. Other failures are left to the caller. */
    static void requireNoRefusal(CompletableFuture<ChangeMetadata.Result> answer) {
        try {
            answer.join();
        } catch (CompletionException e) {
            BrokerException failure = BrokerException.of(e);
            if (failure.code() == ErrorCode.UNSUPPORTED_VERSION || failure.code() == ErrorCode.INVALID_PARAMS) {
                String detail =
                        failure.code() == ErrorCode.UNSUPPORTED_VERSION ? " (" + failure.getMessage() + ")" : "";
                throw new BrokerException(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "the cluster has a broker of an older release" + detail + ". "
                                + PreviousRelease.HOW_TO_UPGRADE);
            }
        }
    }
}
