package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.api.ChangeMetadata;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.RegisterBroker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Registers a broker that starts. While it cannot reach a controller, it sends the request to every broker that it finds. So the
 * voters learn where it is now ({@link NewAddresses}), and can elect a controller after their addresses have changed.
 *
 * <p>Threads: the one that starts the broker.
 */
final class Registration {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long PAUSE_MS = 50;
    private static final int ATTEMPTS_FOR_EACH_SURVEY = 5;

    private final ClusterContext context;
    private final ControllerLink link;
    private final Peers peers;
    private final Supplier<MetadataImage> image;
    private final WaitReason waiting;
    private final long startNanos;
    private String lastFailure = "";
    private boolean areOlderExcluded;

    Registration(
            ClusterContext context,
            ControllerLink link,
            Peers peers,
            Supplier<MetadataImage> image,
            WaitReason waiting) {
        this.context = context;
        this.link = link;
        this.peers = peers;
        this.image = image;
        this.waiting = waiting;
        this.startNanos = context.clock().nanos();
    }

    /**
     * Returns when the controller has registered the broker, and has excluded {@link OlderBrokers}.
     *
     * @throws BrokerException if only an administrator can help
     */
    RegisterBroker.Result register(RegisterBroker.Request request, boolean wereOlderExcluded)
            throws InterruptedException {
        areOlderExcluded = wereOlderExcluded;
        Optional<RegisterBroker.Result> result = Optional.empty();
        CompletableFuture<Survey> survey = null; // an address that is silent must not hold up the attempts
        for (long attempt = 1; ; attempt++) {
            excludeOlder(() -> link.ask(OlderBrokers.exclusion(request.clusterId), TIMEOUT));
            if (areOlderExcluded && result.isEmpty()) {
                result = outcome(link.ask(request, TIMEOUT));
            }
            if (result.isEmpty() && survey != null && survey.isDone()) {
                result = tellAll(survey.join(), request);
                survey = null;
            }
            if (areOlderExcluded && result.isPresent()) {
                return result.get();
            }
            if (survey == null && attempt % ATTEMPTS_FOR_EACH_SURVEY == 1) {
                survey = Survey.of(peers, addresses(request));
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    private Set<InetSocketAddress> addresses(RegisterBroker.Request request) {
        Set<InetSocketAddress> addresses = new HashSet<>(context.config().brokers());
        addresses.add(InetSocketAddress.createUnresolved(request.host, request.port));
        image.get().brokers().values().forEach(broker -> addresses.add(broker.address()));
        return addresses;
    }

    /** One after the other, because a second registration would end the first one. If all refuse, says why this broker waits. */
    private Optional<RegisterBroker.Result> tellAll(Survey survey, RegisterBroker.Request request) {
        Map<Integer, InetSocketAddress> members = new TreeMap<>();
        survey.answers().forEach((address, answer) -> {
            if (answer.clusterId.equals(request.clusterId)) {
                members.put(answer.self.id, address);
            }
        });
        List<String> reasons = new ArrayList<>(List.of(survey.lostMajority().orElse(lastFailure)));
        for (InetSocketAddress address : members.values()) {
            excludeOlder(() -> peers.ask(address, OlderBrokers.exclusion(request.clusterId), TIMEOUT));
            Optional<RegisterBroker.Result> result = outcome(peers.ask(address, request, TIMEOUT));
            if (result.isPresent()) {
                return result;
            }
            DescribeCluster.Result member = survey.answers().get(address);
            if (member.controller == DescribeCluster.Result.NO_CONTROLLER && member.voters.contains(member.self.id)) {
                reasons.add(lastFailure); // a voter names the votes that it lacks
            }
        }
        explain(survey, reasons);
        return Optional.empty();
    }

    private void excludeOlder(Supplier<CompletableFuture<ChangeMetadata.Result>> ask) {
        if (!areOlderExcluded) {
            CompletableFuture<ChangeMetadata.Result> answer = ask.get();
            OlderBrokers.requireNoRefusal(answer);
            areOlderExcluded = outcome(answer).isPresent();
        }
    }

    private <R> Optional<R> outcome(CompletableFuture<R> answer) {
        try {
            return Optional.of(answer.join());
        } catch (CompletionException e) {
            BrokerException failure = BrokerException.of(e);
            // The cluster may not have noticed yet that an earlier start with another disk has ended.
            boolean maySucceed = failure.retriable()
                    || (failure.code() == ErrorCode.DUPLICATE_BROKER_REGISTRATION
                            && context.clock().nanos() - startNanos
                                    < context.config().sessionTimeout().toNanos());
            if (!maySucceed) {
                throw failure;
            }
            lastFailure = failure.getMessage();
            return Optional.empty();
        }
    }

    private void explain(Survey survey, List<String> reasons) {
        String missing = survey.missing(image.get().brokers().values());
        if (!missing.isEmpty()) {
            reasons.add(missing);
        }
        waiting.set(String.join("; ", reasons));
    }
}
