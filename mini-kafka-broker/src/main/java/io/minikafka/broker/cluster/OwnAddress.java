package io.minikafka.broker.cluster;

import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds the address of this broker in the list of its cluster: the one at which it reaches itself.
 *
 * <p>Threads: the one that starts the broker.
 */
record OwnAddress(ClusterContext context, String folderId, Peers peers, WaitReason waiting) {
    /** Name servers such as that of Kubernetes keep an answer for half a minute. */
    private static final Duration NAME_LIMIT = Duration.ofSeconds(45);

    private static final long PAUSE_MS = 200;

    /**
     * Waits while a name in the list may be that of this broker, and does not lead to it yet.
     *
     * @param unlisted the result if this broker is not in the list
     * @throws BrokerException if there is no address
     */
    InetSocketAddress find(Optional<InetSocketAddress> unlisted) throws InterruptedException {
        List<InetSocketAddress> list = context.config().brokers();
        if (unlisted.filter(list::contains).isPresent()) {
            return unlisted.get();
        }
        long startNanos = context.clock().nanos();
        while (true) {
            Survey survey = Survey.of(peers, list).join();

            Optional<InetSocketAddress> own = list.stream()
                    .filter(address -> isOwn(survey.answers().get(address)))
                    .findFirst();
            boolean isLate = context.clock().nanos() - startNanos >= NAME_LIMIT.toNanos();
            if (own.isPresent() || !hasUnknownName(survey) || (isLate && unlisted.isPresent())) {
                return own.or(() -> unlisted)
                        .orElseThrow(() -> new BrokerException(
                                ErrorCode.KAFKA_INVALID_REQUEST,
                                "the other brokers need an address of this one: add it to the list of the cluster, or set"
                                        + " advertised.host, advertised.listeners, or host to one address"));
            }
            waiting.set("no address in the list leads to this broker yet; " + survey.missing(List.of()));
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    private boolean isOwn(DescribeCluster.Result answer) {
        return answer != null && answer.self.folderId.equals(folderId);
    }

    /** Whether a name is silent that no other broker has registered. */
    private boolean hasUnknownName(Survey survey) {
        List<String> others = survey.answers().values().stream()
                .flatMap(answer -> answer.brokers.stream())
                .filter(broker -> broker.id != context.brokerId())
                .map(broker -> broker.host)
                .toList();
        return survey.failures().keySet().stream()
                .map(InetSocketAddress::getHostString)
                .anyMatch(host -> NetUtil.createByteArrayFromIpAddressString(host) == null
                        && !host.equals("localhost")
                        && !others.contains(host));
    }
}
