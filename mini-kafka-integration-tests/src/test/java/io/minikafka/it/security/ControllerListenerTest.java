package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A controller listener without logins is no way to the records. */
@Timeout(120)
final class ControllerListenerTest {
    private static final String REFUSAL = "is not served at a controller listener";
    private static final String PRODUCE = "{partitions:[{topic:'pay',partition:0,records:[{value:'a'}]}]}";
    private static final List<String> OF_TOOLS = List.of(
            "apiVersions",
            "describeCluster",
            "registerBroker",
            "metadata",
            "describeConfigs",
            "alterConfigs",
            "describeAcls",
            "createAcls",
            "deleteAcls",
            "reassignPartitions",
            "checkStop",
            "describeLinks",
            "checkRemoval",
            "removeBroker");
    private static final List<String> OF_NODES = List.of(
            "brokerHeartbeat",
            "alterPartitions",
            "changeMetadata",
            "followMetadata",
            "describeRetention",
            "describeDisks",
            "checkLink",
            "electLeaders");

    @TempDir
    private Path folder;

    private final List<Integer> ports = FreePorts.choose(2);
    private final InetSocketAddress controller = new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(0));
    private final String controllerListener = "CONTROLLER://127.0.0.1:" + ports.get(0);

    private Broker start(String listeners, String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.addAll(List.of(
                "listeners=" + listeners,
                "controller.listener.names=CONTROLLER",
                "controller.quorum.voters=1@127.0.0.1:" + ports.get(0),
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,CLIENTS:SASL_PLAINTEXT",
                "port=" + ports.get(listeners.contains(",") ? 1 : 0)));
        return TestBroker.start(folder, settings.toArray(new String[0]));
    }

    private Broker startBeside(String name, String... more) throws IOException {
        return start(name + "://127.0.0.1:" + ports.get(1) + "," + controllerListener, more);
    }

    /** The client says that it is a broker. */
    private List<String> servedMethods() throws IOException {
        List<String> served = new ArrayList<>();
        try (RawClient client = new RawClient(controller)) {
            client.call("apiVersions", "{clientName:'mini-kafka-broker'}");
            for (String method : ApiMethod.wireNames()) {
                if (!client.call(method, "{}").envelope().toString().contains(REFUSAL)) {
                    served.add(method);
                }
            }
        }
        return served;
    }

    @Test
    void jsonRpcServesOnlyWhatToolsAndStartingNodesNeed() throws IOException {
        try (Broker broker = startBeside("CLIENTS")) {
            assertThat(broker.address().getPort()).isEqualTo(ports.get(1));
            assertThat(servedMethods()).containsExactlyInAnyOrderElementsOf(OF_TOOLS);
        }
    }

    @Test
    void httpServesOnlyProbesAndMetrics() throws IOException {
        try (Broker broker = startBeside("CLIENTS")) {
            assertThat(broker.address().getPort()).isEqualTo(ports.get(1));
            for (String path : List.of("/health/live", "/health/ready", "/health/in-sync", "/metrics")) {
                try (RawHttp http = new RawHttp(controller)) {
                    assertThat(http.get(path).status()).as(path).isEqualTo(200);
                }
            }
            for (String path :
                    List.of("/", "/rpc", "/topics/pay/stream", "/subjects", "/queues/a/receive", "/metrics/../rpc")) {
                try (RawHttp http = new RawHttp(controller)) {
                    RawHttp.Response response = http.post(path, "application/json", "{}");
                    assertThat(response.status()).as(path).isEqualTo(403);
                    assertThat(response.body()).contains(REFUSAL);
                }
            }
        }
    }

    @Test
    void kafkasProtocolServesOnlyTheToolsOfControllers() throws Exception {
        try (Broker broker = startBeside("CLIENTS");
                Admin admin = Admin.create(Map.of("bootstrap.controllers", "127.0.0.1:" + ports.get(0)))) {
            assertThat(admin.describeCluster().clusterId().get()).isEqualTo(broker.clusterId());
            assertThat(admin.describeMetadataQuorum().quorumInfo().get().leaderId())
                    .isEqualTo(1);
            assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
                    .isNotEmpty();
            assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
            ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
            AlterConfigOp change =
                    new AlterConfigOp(new ConfigEntry("log.retention.ms", "5000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(node, List.of(change))).all().get();
            assertThat(admin.describeConfigs(List.of(node))
                            .all()
                            .get()
                            .get(node)
                            .get("log.retention.ms")
                            .value())
                    .isEqualTo("5000");

            // Without the limit, a client gets a response to this request: the metadata of all topics.
            ByteBuffer metadata = ByteBuffer.allocate(18)
                    .putInt(14)
                    .putShort(ApiKeys.METADATA.id)
                    .putShort((short) 1)
                    .putInt(1)
                    .putShort((short) -1)
                    .putInt(-1);
            assertThat(firstByteAfter(metadata.array())).isEqualTo(-1);
        }
    }

    private int firstByteAfter(byte[] request) throws IOException {
        try (Socket socket = new Socket(controller.getAddress(), controller.getPort())) {
            socket.getOutputStream().write(request);
            return socket.getInputStream().read();
        }
    }

    @Test
    void inAClusterWithoutAKeyNobodyPosesAsAFollowerOrAVoterThere() throws IOException {
        try (Broker broker = startBeside("INSIDE", "cluster.joinable=true");
                RawClient inside = new RawClient(broker.address())) {
            inside.call("produce", PRODUCE).result();

            assertThat(servedMethods()).containsExactlyInAnyOrderElementsOf(OF_TOOLS);
            try (RawHttp voter = new RawHttp(controller)) {
                voter.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0");
                assertThat(new String(voter.readAll(), StandardCharsets.US_ASCII))
                        .contains("this port speaks HTTP/1.1");
            }
        }
    }

    @Test
    void aNodeThatIsOnlyAControllerAlsoServesTheOtherNodes() throws IOException {
        try (Broker node = start(controllerListener, "process.roles=controller")) {
            assertThat(node.address()).isEqualTo(controller);
            assertThat(servedMethods())
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(OF_TOOLS.stream(), OF_NODES.stream()).toList());
        }
    }

    @Test
    void aBrokerWithoutAnotherListenerServesItsClientsThere() throws IOException {
        try (Broker broker = start(controllerListener);
                RawClient client = new RawClient(broker.address())) {
            assertThat(client.call("produce", PRODUCE).result().findValues("error"))
                    .isEmpty();
        }
    }
}
