package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import org.junit.jupiter.api.Test;

/** What commands say about a broker that names an address at which clients do not reach it. */
final class AdvertisedAddressCommandsTest extends CliTestBase {
    @Test
    void theDoctorFindsThatNobodyListensThere() throws Exception {
        try (Broker broker = naming("nobody", 1)) {
            Ran ran = run("doctor", "--bootstrap-server", reached(broker));

            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.out())
                    .contains(
                            "FAIL  address       the broker tells clients to connect to 127.0.0.1:1, where they do not"
                                    + " reach it: no broker at 127.0.0.1:1: nothing listens there")
                    .contains("-> set advertised.host and advertised.port");
        }
    }

    @Test
    void theDoctorFindsThatAnotherClusterListensThere() throws Exception {
        int other = Integer.parseInt(address().substring(address().indexOf(':') + 1));
        try (Broker broker = naming("other", other)) {
            Ran ran = run("doctor", "--bootstrap-server", reached(broker));

            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.out())
                    .contains("connect to " + address() + ", but the broker there belongs to cluster ")
                    .doesNotContain("belongs to cluster " + broker.clusterId());
        }
    }

    @Test
    void aGroupThatCannotBeReachedIsNotMistakenForAFullOne() throws Exception {
        try (Broker broker = naming("group", 1)) {
            ok(run("topics", "create", "orders", "--bootstrap-server", reached(broker)));

            Ran ran = run("consume", "orders", "-g", "g", "--timeout", "4", "--bootstrap-server", reached(broker));

            assertFails(ran, 3, "consume: ");
            assertThat(ran.err()).contains("no connection to 127.0.0.1:1", "mini-kafka doctor looks for the cause");
        }
    }

    @Test
    void producingNamesTheAddressThatCannotBeReached() throws Exception {
        try (Broker broker = naming("unreachable", 1)) {
            ok(run("topics", "create", "orders", "--bootstrap-server", reached(broker)));

            Ran ran = run(
                    "one tea\n",
                    Terminals.NONE,
                    "produce",
                    "orders",
                    "--timeout",
                    "4",
                    "--bootstrap-server",
                    reached(broker));

            assertFails(ran, 3, "produce: line 1: ");
            assertThat(ran.err()).contains("no connection to 127.0.0.1:1", "0 lines written", "mini-kafka doctor");
        }
    }

    @Test
    void producingSendsNothingToAnotherCluster() throws Exception {
        int other = Integer.parseInt(address().substring(address().indexOf(':') + 1));
        try (Broker broker = naming("wrong", other)) {
            ok(run("topics", "create", "strays", "--bootstrap-server", reached(broker)));
            create("strays", 1); // here, too

            Ran ran = run("one tea\n", Terminals.NONE, "produce", "strays", "--bootstrap-server", reached(broker));

            assertFails(ran, 1, "produce: line 1: ");
            assertThat(ran.err()).contains("INCONSISTENT_CLUSTER_ID", "set advertised.host and advertised.port");
            assertThat(ok(run("consume", "strays")).out()).isEmpty();
        }
    }

    private static Broker naming(String name, int port) throws Exception {
        return TestBroker.start(
                folder.resolve(name),
                "offsets.topic.num.partitions=1",
                "advertised.host=127.0.0.1",
                "advertised.port=" + port);
    }

    private static String reached(Broker broker) {
        return "127.0.0.1:" + broker.address().getPort();
    }
}
