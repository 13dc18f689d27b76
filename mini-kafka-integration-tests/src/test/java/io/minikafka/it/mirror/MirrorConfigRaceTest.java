package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.wire.message.DescribeConfigsRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator changes a group config at the destination while the mirror waits for the source's configs. */
final class MirrorConfigRaceTest extends MirrorTestBase implements RequestHook {
    private static final String STANDBYS = "streams.num.standby.replicas";

    private volatile Runnable beforeAnswer = () -> {};

    @Override
    Broker startBroker(String name, String... settings) throws IOException {
        if (!name.equals("source")) {
            return super.startBroker(name, settings);
        }
        BrokerConfig config = BrokerConfig.of(Map.of(
                "broker.id", "1", "port", "0", "data.dir", folder.resolve(name).toString()));
        return Broker.start(config, FileSystem.local(), BrokerClock.system(), Optional.of(this));
    }

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        if (request instanceof DescribeConfigsRequest describe
                && describe.resources.stream().anyMatch(resource -> resource.resourceName.equals("shop"))) {
            beforeAnswer.run();
        }
        handler.accept(exchange);
    }

    @BeforeEach
    void copyAConfig() throws IOException {
        setGroupConfigs(there, "shop", "set:{'" + STANDBYS + "':'1'}");
        create();
        eventually(() -> assertThat(config("groups:['shop']", STANDBYS)).isEqualTo("1"));
        awaitRound();
    }

    @Test
    void theChangeIsKeptAndReported() throws Exception {
        setDuringASync(STANDBYS, "2");

        assertHoldsUpAPromotion(STANDBYS + "=2 here and 1 at the source");
        assertThat(config("groups:['shop']", STANDBYS)).isEqualTo("2");
    }

    @Test
    void aConfigThatIsAddedToAGroupInUseDoesNotFollowTheSource() throws Exception {
        String timeout = "streams.session.timeout.ms";
        commit(here, "shop", 0);
        setDuringASync(timeout, "50000");
        awaitRound();

        setGroupConfigs(there, "shop", "set:{'" + timeout + "':'55000'}");

        assertHoldsUpAPromotion(timeout + "=50000 here and 55000 at the source");
        assertThat(config("groups:['shop']", timeout)).isEqualTo("50000");
    }

    private void setDuringASync(String name, String value) throws Exception {
        FutureTask<Void> change = new FutureTask<>(() -> {
            setGroupConfigs(here, "shop", "set:{'" + name + "':'" + value + "'}");
            return null;
        });
        beforeAnswer = change;
        change.get();
    }
}
