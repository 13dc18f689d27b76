package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the controller and asks it. A voter knows who it is. Other brokers ask around.
 *
 * <p>Threads: any.
 */
final class ControllerLink {
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(1);

    private final Peers peers;
    private final List<InetSocketAddress> bootstrap;
    private final Supplier<MetadataImage> image;
    private final Supplier<OptionalInt> voted;
    private final Set<InetSocketAddress> silent = ConcurrentHashMap.newKeySet(); // did not answer in the last search
    private volatile InetSocketAddress found; // null if a search is needed

    /**
     * @param bootstrap where to ask while the metadata is not known
     * @param voted the id of the controller, if this broker is a voter and there is one
     */
    ControllerLink(
            Peers peers,
            List<InetSocketAddress> bootstrap,
            Supplier<MetadataImage> image,
            Supplier<OptionalInt> voted) {
        this.peers = peers;
        this.bootstrap = bootstrap;
        this.image = image;
        this.voted = voted;
    }

    /** Sends a request once. If it fails because there is another controller, the next request finds that one. */
    <R extends ApiMessage> CompletableFuture<R> ask(ApiRequest<R> request, Duration timeout) {
        return address()
                .thenCompose(address -> peers.ask(address, request, timeout).whenComplete((answer, failure) -> {
                    if (failure == null) {
                        silent.clear();
                    } else if (isElsewhere(BrokerException.of(failure).code())) {
                        found = null;
                    }
                }));
    }

    private static boolean isElsewhere(ErrorCode code) {
        return code == ErrorCode.NOT_CONTROLLER
                || code == ErrorCode.NETWORK_EXCEPTION
                || code == ErrorCode.REQUEST_TIMED_OUT;
    }

    /** The broker id of the controller, as far as this broker knows. */
    OptionalInt controller() {
        InetSocketAddress known = found;
        OptionalInt id = voted.get();
        return id.isPresent() || known == null
                ? id
                : image.get().brokers().values().stream()
                        .filter(broker -> broker.address().equals(known))
                        .mapToInt(BrokerImage::id)
                        .findFirst();
    }

    /** The brokers that did not answer when this one looked for a controller. Empty while there is one, which knows better. */
    Set<Integer> unreachable() {
        return silent.isEmpty() || controller().isPresent()
                ? Set.of()
                : image.get().brokers().values().stream()
                        .filter(broker -> silent.contains(broker.address()))
                        .map(BrokerImage::id)
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** Another link has reached the controller there. What waits for an answer of an earlier one fails: that may be frozen. */
    void moveTo(InetSocketAddress controller) {
        InetSocketAddress before = found;
        if (before != null && !before.equals(controller)) {
            found = controller;
            peers.disconnect(before);
        }
    }

    /** Where the controller is. Fails with {@link ErrorCode#COORDINATOR_NOT_AVAILABLE} if nobody knows. */
    CompletableFuture<InetSocketAddress> address() {
        OptionalInt id = voted.get();
        if (id.isPresent()) {
            BrokerImage broker = image.get().brokers().get(id.getAsInt());
            if (broker != null) {
                found = broker.address(); // so that moveTo ends what waits there
                return CompletableFuture.completedFuture(broker.address());
            }
        }
        InetSocketAddress known = found;
        return known != null ? CompletableFuture.completedFuture(known) : search();
    }

    private CompletableFuture<InetSocketAddress> search() {
        Set<InetSocketAddress> addresses = new LinkedHashSet<>(bootstrap);
        image.get().brokers().values().forEach(broker -> addresses.add(broker.address()));
        CompletableFuture<InetSocketAddress> result = new CompletableFuture<>();
        List<CompletableFuture<Void>> searches = addresses.stream()
                .map(address -> peers.ask(address, new DescribeCluster.Request(), SEARCH_TIMEOUT)
                        .handle((answer, failure) -> {
                            if (failure == null) {
                                silent.remove(address);
                                controller(answer).ifPresent(result::complete);
                            } else {
                                silent.add(address);
                            }
                            return (Void) null;
                        }))
                .toList();
        Futures.allOf(searches)
                .thenRun(() -> result.completeExceptionally(new BrokerException(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE, "the cluster has no controller at the moment")));
        return result.thenApply(address -> {
            found = address;
            return address;
        });
    }

    /** Only voters are believed: others may still name one that has ended. */
    private static Optional<InetSocketAddress> controller(DescribeCluster.Result answer) {
        return answer.brokers.stream()
                .filter(broker -> broker.id == answer.controller && answer.voters.contains(answer.self.id))
                .map(broker -> InetSocketAddress.createUnresolved(broker.host, broker.port))
                .findFirst();
    }
}
