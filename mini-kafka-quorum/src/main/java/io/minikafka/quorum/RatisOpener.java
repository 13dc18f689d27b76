package io.minikafka.quorum;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.FileUtils;

/** Starts the server of Ratis. */
public final class RatisOpener implements QuorumLog.Opener {
    private static final int FOUNDING_SECONDS = 120;

    /**
     * The server pings a connection on which not even probes arrive, and closes it without an answer.
     * Unlike a server, a client of gRPC takes any number of pings.
     */
    private static final long PING_AFTER_MS = VoterConnections.IDLE_MS + 2000;

    private static final long PING_TIMEOUT_MS = 5000;

    /** gRPC writes to standard error what it finds out about the machine. The field keeps the logger with its level. */
    private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    static {
        GRPC.setLevel(Level.SEVERE);
    }

    private final Function<Path, RaftProperties> settingsOfVoter;

    public RatisOpener() {
        this(RatisSettings::in);
    }

    /** @param settingsOfVoter gives the settings for the folder of a voter that does not found the cluster */
    RatisOpener(Function<Path, RaftProperties> settingsOfVoter) {
        this.settingsOfVoter = settingsOfVoter;
    }

    @Override
    public void prepare(QuorumLog.Place place) {
        Rehearsal.begin(place);
    }

    @Override
    public QuorumLog open(QuorumLog.Place place, QuorumLog.Listener listener) throws IOException {
        LogRecovery.run(place.folder());
        return start(
                place,
                RaftGroup.valueOf(group(place)),
                settingsOfVoter.apply(place.folder()),
                new RatisStateMachine(place, listener, Optional.empty()));
    }

    @Override
    public QuorumLog found(
            QuorumLog.Place place, InetSocketAddress address, MetadataImage first, QuorumLog.Listener listener)
            throws IOException {
        FileUtils.deleteFully(place.folder()); // of an attempt that was interrupted
        RaftPeer self = Voters.of(group(place), place.brokerId(), address);
        RatisStateMachine metadata = new RatisStateMachine(place, listener, Optional.of(first));
        QuorumLog log =
                start(place, RaftGroup.valueOf(group(place), self), RatisSettings.ofFounder(place.folder()), metadata);
        try {
            // Only now is it in the log that this broker is a voter.
            metadata.hasControlled().get(FOUNDING_SECONDS, TimeUnit.SECONDS);
            return log;
        } catch (ExecutionException | TimeoutException e) {
            log.close();
            throw new IOException("the metadata log in " + place.folder() + " did not begin", e);
        } catch (InterruptedException e) {
            log.close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public MetadataImage read(Path folder) throws IOException {
        return StoredImage.read(folder);
    }

    private static RaftGroupId group(QuorumLog.Place place) {
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(place.clusterId().getBytes(StandardCharsets.UTF_8)));
    }

    /** With a key, both ends of each connection have to show it. Ratis would prefer a native library, which is not there. */
    private static Parameters parameters(QuorumLog.Place place, RatisStateMachine metadata) {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (server, services) -> server.intercept(metadata.names)
                        .intercept(new ChangingVoter(metadata))
                        .intercept(new LiveControllerCheck())
                        .intercept(new AddresseeCheck(Voters.id(place.brokerId())))
                        .keepAliveTime(PING_AFTER_MS, TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(PING_TIMEOUT_MS, TimeUnit.MILLISECONDS));
        place.key()
                .ifPresent(key -> GrpcConfigKeys.TLS.setConf(
                        parameters,
                        new GrpcTlsConfig.Builder()
                                .setKeyManager(key.keys())
                                .setTrustManager(key.brokers())
                                .setMutualTls(true)
                                .setSslProvider(SslProvider.JDK)
                                .build()));
        return parameters;
    }

    /** Ratis looks for its own classes with the class loader of the thread. */
    private static QuorumLog start(
            QuorumLog.Place place, RaftGroup group, RaftProperties settings, RatisStateMachine metadata)
            throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(RatisOpener.class.getClassLoader());
        try {
            RaftServer server = RaftServer.newBuilder()
                    .setServerId(Voters.id(place.brokerId()))
                    .setGroup(group)
                    .setProperties(settings)
                    .setParameters(parameters(place, metadata))
                    .setStateMachine(metadata)
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
            server.start();
            RaftServer.Division division = server.getDivision(group.getGroupId());
            FollowerProgress followers = new FollowerProgress(division);
            VoterConnections connections = new VoterConnections(server, division, followers, metadata::leave);
            connections.start();
            return new RatisLog(server, division, metadata, connections, followers);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
