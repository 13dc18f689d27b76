package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.controller.AsideReason;
import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.DataLoss;
import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.client.ClientThread;
import io.minikafka.testing.FreePorts;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ControllerServiceTest {
    private static final int SESSION_MS = 600_000;

    private final MemoryQuorum quorum = new MemoryQuorum();
    private final ClientThread connections = new ClientThread("connections");
    private final EventExecutor thread = new DefaultEventExecutor();

    @AfterEach
    void stop() {
        thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        connections.close();
        quorum.close();
    }

    private static BrokerImage broker(int id, int port) {
        return new BrokerImage(id, "folder " + id, 1, "127.0.0.1", port, State.ACTIVE, false);
    }

    /** The connection stays open, as the controller sends nothing on it that a firewall could reject. */
    @Test
    void aSilentBrokerIsFencedAtOnceIfItsPortRefusesConnections() {
        ControllerService service =
                service(broker(1, 1), broker(2, FreePorts.choose(1).get(0)), Duration.ofMillis(1));

        beat(service, 2);

        await().until(() -> quorum.image().brokers().get(2).state() == State.FENCED);
    }

    @Test
    void aRemovalDoesNotCountOnABrokerThatHasJustFailed() {
        ControllerService service = service(broker(1, 1), broker(2, 2), Duration.ofMillis(SESSION_MS));

        CompletableFuture<?> removal =
                service.askAfterHeartbeats(new ControllerRequest.RemoveBroker(1, DataLoss.REFUSED));
        beat(service, 1);
        service.ask(new ControllerRequest.BrokerGone(2, 1)).join();
        beat(service, 1);

        assertThatThrownBy(removal::join).hasMessageContaining("no majority");
    }

    private ControllerService service(BrokerImage first, BrokerImage second, Duration patience) {
        MetadataImage image = new MetadataImage(1, Map.of(), Map.of(1, first, 2, second), 0, SecurityImage.EMPTY);
        QuorumLog log = quorum.found(
                new QuorumLog.Place(Path.of("none"), "cluster", 1, Optional.empty()),
                first.address(),
                image,
                new NoListener());
        ControllerLoop loop = new ControllerLoop(
                new Controller(SESSION_MS, ElectionConfig.DEFAULT), log, quorum::image, BrokerClock.system(), thread);
        return new ControllerService(1, log, quorum::image, loop, new PortProbe(connections.loop()), patience, thread);
    }

    private static void beat(ControllerService service, int id) {
        service.heartbeat(
                        new ControllerRequest.Heartbeat(
                                id, 1, 1, false, Set.of(), Map.of(), Set.of(), AsideReason.NONE),
                        true,
                        TestShares.channel())
                .join();
    }

    @Test
    void aFirewallRefusesConnectionsInSeveralWays() {
        assertThat(PortProbe.isRefusal(new ConnectException("Connection refused")))
                .isTrue();
        assertThat(PortProbe.isRefusal(new NoRouteToHostException("No route to host")))
                .isTrue();
        assertThat(PortProbe.isRefusal(new ConnectTimeoutException("after 500 ms")))
                .isFalse();
    }

    private static final class NoListener implements QuorumLog.Listener {
        @Override
        public void applied(MetadataImage image) {}

        @Override
        public void controls() {}

        @Override
        public void controlsNoLonger() {}

        @Override
        public void removed() {}

        @Override
        public void failed(String reason) {}
    }
}
