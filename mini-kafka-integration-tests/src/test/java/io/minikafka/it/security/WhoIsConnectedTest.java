package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.compatibility.LoginCase;
import io.minikafka.it.compatibility.LoginCase.Listener;
import io.minikafka.it.compatibility.LoginSetup;
import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.apache.kafka.common.config.SslClientAuth;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crosses every protocol with every kind of listener and credential. {@code LoginComparisonTest} checks the expectations for Kafka's
 * protocol against Apache Kafka.
 */
@Timeout(600)
final class WhoIsConnectedTest {
    private static final Listener WITH_SCRAM =
            new Listener(true, SecurityProtocol.SASL_PLAINTEXT, SslClientAuth.NONE, Optional.of("SCRAM-SHA-256"));

    @TempDir
    Path folder;

    @Test
    void eachMechanismOfTheBrokerHasACredential() {
        assertThat(Arrays.stream(LoginCase.Credential.values()).map(credential -> credential.mechanism))
                .containsAll(LoginCase.MECHANISMS);
        assertThat(LoginCase.MECHANISMS).contains("PLAIN", "OAUTHBEARER");
    }

    @Test
    @Tag("process")
    void everyClientIsWhoItsCredentialsSay() throws Exception {
        check(any -> true, Listener.all(false));
    }

    @Test
    @Tag("long")
    void soAreSomeOfThemOnEachNamedListener() throws Exception {
        Random random = new Random(Seeds.one());

        check(client -> !client.listener().security().hasLogins() || random.nextInt(12) == 0, List.of());
    }

    private void check(Predicate<LoginCase> isChosen, List<Listener> unnamed) throws Exception {
        List<Listener> named = Listener.all(true);
        List<Integer> ports = FreePorts.choose(named.size());
        Map<LoginCase, String> outcomes = new HashMap<>();
        try (LoginSetup setup = new LoginSetup(folder)) {
            try (Broker broker = start(setup.namedSettings(named, ports, 0));
                    RawClient superUser = new RawClient(broker.address())) {
                setup.store(ports.get(0));
                setup.addOwnCredentials(superUser, ports.get(named.indexOf(WITH_SCRAM)));
                List<LoginCase> cases = named.stream()
                        .flatMap(listener -> listener.cases().stream())
                        .filter(isChosen)
                        .toList();
                outcomes.putAll(setup.run(cases, listener -> ports.get(named.indexOf(listener))));
            }
            for (Listener listener : unnamed) {
                try (Broker broker = start(setup.unnamedSettings(listener))) {
                    outcomes.putAll(
                            setup.run(listener.cases(), any -> broker.address().getPort()));
                }
            }
        }

        List<String> wrong = new ArrayList<>();
        outcomes.forEach((client, outcome) -> {
            if (!outcome.equals(client.expected())) {
                wrong.add(client + " is " + outcome + " instead of " + client.expected());
            }
        });
        System.out.println(outcomes.size() + " logins, " + wrong.size() + " of them wrong");
        assertThat(wrong).isEmpty();
        assertThat(outcomes.values()).contains("ann", "billing", LoginCase.ANONYMOUS, LoginCase.REFUSED);
    }

    private Broker start(List<String> settings) throws IOException {
        return TestBroker.start(folder.resolve("data"), settings.toArray(String[]::new));
    }
}
