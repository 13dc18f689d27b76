package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/** What the brokers at some addresses have answered to {@code describeCluster}, or why they have not. */
record Survey(
        Map<InetSocketAddress, DescribeCluster.Result> answers, Map<InetSocketAddress, BrokerException> failures) {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Asks all at once. The future does not fail. */
    static CompletableFuture<Survey> of(Peers peers, Collection<InetSocketAddress> addresses) {
        Survey survey = new Survey(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        return CompletableFuture.allOf(addresses.stream()
                        .map(address -> peers.ask(address, new DescribeCluster.Request(), TIMEOUT)
                                .handle((answer, failure) -> failure == null
                                        ? survey.answers.put(address, answer)
                                        : survey.failures.put(address, BrokerException.of(failure))))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> survey);
    }

    static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }

    /**
     * Names the addresses without an answer, and the reason if it is not simply that no broker runs there. Empty if there are none.
     *
     * @param known the old address of a broker that has answered elsewhere is left out
     */
    String missing(Collection<BrokerImage> known) {
        Set<Integer> answered =
                answers.values().stream().map(answer -> answer.self.id).collect(Collectors.toSet());
        Set<String> missing = new TreeSet<>();
        failures.forEach((address, failure) -> {
            Optional<Integer> id = known.stream()
                    .filter(broker -> broker.address().equals(address))
                    .map(BrokerImage::id)
                    .findFirst();
            if (id.filter(answered::contains).isEmpty()) {
                missing.add(id.map(broker -> "broker " + broker + " at ").orElse("") + text(address) + why(failure));
            }
        });
        return missing.isEmpty() ? "" : "no answer from " + String.join(", ", missing);
    }

    private static String why(BrokerException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException) {
                return " (unknown host)";
            }
            if (cause instanceof SSLException && !(cause instanceof SslHandshakeTimeoutException)) {
                return " (it refuses the cluster key of this broker, or has one that this broker does not trust: all"
                        + " brokers need the same file as cluster.keystore.location)";
            }
        }
        if (failure.code() == ErrorCode.UNSUPPORTED_VERSION) {
            return " (it runs as a single broker: start it with --cluster, or with cluster.joinable=true if it is the"
                    + " only controller)";
        }
        return failure.retriable() ? "" : " (" + failure.getMessage() + ")";
    }

    /** Says so if the voters that still have their data folders are too few to elect a controller. */
    Optional<String> lostMajority() {
        Map<Integer, DescribeCluster.Result> byId = new TreeMap<>();
        answers.values().forEach(answer -> byId.put(answer.self.id, answer));
        for (DescribeCluster.Result member : byId.values()) {
            List<Integer> lost = member.voters.stream()
                    .filter(id -> byId.containsKey(id) && byId.get(id).clusterId.isEmpty())
                    .toList();
            if (!member.clusterId.isEmpty() && !lost.isEmpty() && 2 * lost.size() >= member.voters.size()) {
                return Optional.of("the majority is lost: of the voters " + member.voters + ", the brokers " + lost
                        + " have new data directories, so nobody can elect a controller. Start them with their old ones,"
                        + " or stop all brokers and run \"mini-kafka broker leave-cluster\" with the options of broker "
                        + member.self.id);
            }
        }
        return Optional.empty();
    }
}
