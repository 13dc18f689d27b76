package io.minikafka.it.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two listeners with logins. Only the first has a JAAS line. */
@Timeout(120)
final class ListenerUsersOverHttpTest {
    static final String SCHEMA = "{\"schema\":\"\\\"string\\\"\"}";
    static final String RECORDS = "{\"records\":[{\"value\":1}]}";
    static final String RECORDS_TYPE = "application/vnd.kafka.json.v2+json";

    private static final String JSON = "application/json";
    private static final String STORED_PASSWORD = "a password for tests";

    @TempDir
    static Path data;

    private static Broker broker;
    private static int own;
    private static int other;

    @BeforeAll
    static void start() throws IOException {
        other = FreePorts.choose(1).get(0);
        broker = TestBroker.start(
                data,
                "listeners=OWN://127.0.0.1:0,OTHER://127.0.0.1:" + other,
                "listener.security.protocol.map=OWN:SASL_PLAINTEXT,OTHER:SASL_PLAINTEXT",
                "inter.broker.listener.name=OWN",
                "authorization=acl",
                "super.users=User:ann;User:admin",
                "admin.password=" + STORED_PASSWORD,
                "listener.name.own.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule"
                        + " required user_ann=\"secret\" user_ben=\"his\" user_admin=\"of the line\";");
        own = broker.address().getPort();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    static String basic(String user, String password) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private static RawHttp connect(int port) throws IOException {
        return new RawHttp(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    private static RawHttp.Response get(int port, String path, String login) throws IOException {
        try (RawHttp http = connect(port)) {
            return http.get(path, login);
        }
    }

    static RawHttp.Response post(int port, String path, String login, String type, String body) throws IOException {
        try (RawHttp http = connect(port)) {
            http.send(http.head("POST", path, login, "Content-Type: " + type, "Content-Length: " + body.length())
                    + "\r\n" + body);
            return http.read();
        }
    }

    @Test
    void aUserOfTheLineUsesTheRegistryAndTheRestProxyAtThatListenerOnly() throws IOException {
        String ann = basic("ann", "secret");

        assertThat(post(own, "/subjects/t-value/versions", ann, JSON, SCHEMA).status())
                .isEqualTo(200);
        assertThat(post(own, "/topics/t", ann, RECORDS_TYPE, RECORDS).status()).isEqualTo(200);
        assertThat(get(other, "/subjects", ann).status()).isEqualTo(401);
        assertThat(get(own, "/subjects", basic("ann", "wrong")).status()).isEqualTo(401);
    }

    @Test
    void aRequestToChangeAUserOfTheLineNamesTheListener() throws IOException {
        for (String call : List.of(
                "'deleteUser','params':{'name':'ben'}",
                "'alterScramCredentials','params':{'users':[{'name':'ben','remove':['SCRAM-SHA-256']}]}")) {
            String request = ("{'jsonrpc':'2.0','id':1,'method':" + call + "}").replace('\'', '"');

            assertThat(post(own, "/rpc", basic("ann", "secret"), JSON, request).body())
                    .contains("RESOURCE_NOT_FOUND", "the configuration of listener OWN");
        }
    }

    @Test
    void theAclsOfThePrincipalApply() throws IOException {
        assertThat(post(own, "/subjects/t-value/versions", basic("ben", "his"), JSON, SCHEMA)
                        .body())
                .contains("40301", "User:ben has no permission");
    }

    @Test
    void aUserOfTheLineHidesTheStoredOneThere() throws IOException {
        assertThat(get(own, "/subjects", basic("admin", "of the line")).status())
                .isEqualTo(200);
        assertThat(get(own, "/subjects", basic("admin", STORED_PASSWORD)).status())
                .isEqualTo(401);
        assertThat(get(other, "/subjects", basic("admin", STORED_PASSWORD)).status())
                .isEqualTo(200);
    }

    @Test
    void theCookieOfTheConsoleIsValidAtThatListenerOnly() throws IOException {
        String login = "{\"user\":\"ann\",\"password\":\"secret\"}";
        try (RawHttp here = connect(own);
                RawHttp there = connect(other)) {
            String cookie = "Cookie: "
                    + here.post("/login", JSON, login).header("set-cookie").split(";", -1)[0];

            assertThat(get(own, "/session", cookie).json().get("principal").asText())
                    .isEqualTo("User:ann");
            assertThat(get(other, "/session", cookie).status()).isEqualTo(401);
            assertThat(there.post("/login", JSON, login).status()).isEqualTo(401);
        }
    }
}
