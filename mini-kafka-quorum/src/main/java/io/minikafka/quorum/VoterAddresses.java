package io.minikafka.quorum;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/**
 * Tells gRPC where a voter is now, each time it connects. Ratis itself never notices that a voter has another address, not even
 * if it is removed and added again.
 *
 * <p>Threads: any.
 */
final class VoterAddresses extends NameResolverProvider {
    static final String SCHEME = "voter";

    private static final VoterAddresses REGISTERED = new VoterAddresses();

    static {
        NameResolverRegistry.getDefaultRegistry().register(REGISTERED);
    }

    private final Set<RatisStateMachine> logs = ConcurrentHashMap.newKeySet(); // one, except in tests
    private final Set<Resolver> resolvers = ConcurrentHashMap.newKeySet(); // that gRPC uses

    /** The log knows the addresses of the voters of its cluster. */
    static void add(RatisStateMachine log) {
        REGISTERED.logs.add(log);
    }

    static void remove(RatisStateMachine log) {
        REGISTERED.logs.remove(log);
    }

    /** Whether the voter is now somewhere else than gRPC has been told. Waits for the lookup of its name. */
    static boolean hasMoved(String target) {
        InetSocketAddress found = REGISTERED.find(target);
        List<InetSocketAddress> now;
        try {
            now = Stream.of(InetAddress.getAllByName(found.getHostString()))
                    .map(host -> new InetSocketAddress(host, found.getPort()))
                    .toList();
        } catch (UnknownHostException e) {
            return false; // there is no better address yet
        }
        return REGISTERED.resolvers.stream()
                .filter(resolver -> resolver.target.equals(target))
                .map(resolver -> resolver.told)
                .anyMatch(told -> told != null && !now.contains(told));
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 5;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new Resolver(target.toString(), args.getOffloadExecutor());
    }

    private InetSocketAddress find(String target) {
        return logs.stream()
                .sorted(Comparator.comparingLong(RatisStateMachine::version).reversed())
                .flatMap(log -> log.newAddress(target).or(() -> log.address(target)).stream())
                .findFirst()
                .orElseGet(() -> Voters.addedAt(target));
    }

    /** Looks up the name of the host on a thread that may wait. */
    private final class Resolver extends NameResolver {
        private final String target;
        private final Executor executor;
        private Listener2 listener; // only set at the start
        private volatile InetSocketAddress told; // null before the first lookup; written by the executor

        Resolver(String target, Executor executor) {
            this.target = target;
            this.executor = executor;
        }

        @Override
        public String getServiceAuthority() {
            return SCHEME;
        }

        @Override
        public void start(Listener2 first) {
            listener = first;
            resolvers.add(this);
            refresh();
        }

        /** Called after each failure to connect. */
        @Override
        public void refresh() {
            executor.execute(() -> {
                InetSocketAddress found = find(target);
                InetSocketAddress resolved = new InetSocketAddress(found.getHostString(), found.getPort());
                told = resolved;
                if (resolved.isUnresolved()) {
                    listener.onError(Status.UNAVAILABLE.withDescription("unknown host " + found.getHostString()));
                } else {
                    listener.onResult(ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(List.of(new EquivalentAddressGroup(resolved))))
                            .build());
                }
            });
        }

        @Override
        public void shutdown() {
            resolvers.remove(this);
        }
    }
}
