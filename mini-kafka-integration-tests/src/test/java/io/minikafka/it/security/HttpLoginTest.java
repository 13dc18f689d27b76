package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.config.ConfigException;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import io.minikafka.it.TestBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Logins over HTTP: of scripts, with a header, and of browsers, with a cookie. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class HttpLoginTest {
    private static final String PASSWORD = "correct: horse, ünder";
    private static final String ADMIN = basic("admin", PASSWORD);

    @TempDir
    Path folder;

    private Broker broker;
    private RawHttp http;

    @BeforeEach
    void start() throws IOException {
        start(FileSystem.local());
    }

    private void start(FileSystem files) throws IOException {
        broker = TestBroker.start(
                files,
                BrokerClock.system(),
                folder.resolve("data"),
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                "num.network.threads=1",
                "http.stream.heartbeat.ms=50");
        http = new RawHttp(broker.address());
    }

    @AfterEach
    void nothingLeaks() throws IOException {
        http.close();
        broker.close();
        LeakPresenceDetector.check();
    }

    private static String basic(String user, String password) {
        byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(pair);
    }

    /** A call with a header that says who sends it. */
    private Response rpc(String login, String method, String params) throws IOException {
        http.send(request(login, method, params));
        return http.read();
    }

    private String request(String login, String method, String params) throws IOException {
        String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":"
                + RawClient.JSON.readTree(params) + "}";
        return http.posted("/rpc", "application/json", body).replaceFirst("\r\n", "\r\n" + login + "\r\n");
    }

    private JsonNode result(String login, String method, String params) throws IOException {
        JsonNode reply = rpc(login, method, params).json();
        assertThat(reply.has("result")).as(reply.toString()).isTrue();
        return reply.get("result");
    }

    private Response logIn(String user, String password) throws IOException {
        return http.post(
                "/login",
                "application/json",
                RawClient.JSON.writeValueAsString(Map.of("user", user, "password", password)));
    }

    /** The header with which a browser sends back what it got. */
    private static String cookieOf(Response login) {
        assertThat(login.status()).isEqualTo(204);
        return "Cookie: theme=dark; " + login.header("Set-Cookie").split(";", 2)[0];
    }

    @Test
    void scriptsLogInWithAPasswordOrAToken() throws IOException {
        assertThat(rpc(ADMIN, "listGroups", "{}").status()).isEqualTo(200);
        String token =
                result(ADMIN, "createToken", "{user:'admin'}").get("token").asText();

        assertThat(http.get("/metrics", "Authorization: Bearer " + token).status())
                .isEqualTo(200);
        assertThat(http.get("/metrics", basic("admin", token)).status()).isEqualTo(200);
        assertThat(http.get("/session", "Authorization: bearer " + token).json())
                .isEqualTo(RawClient.JSON.readTree("{principal:'User:admin',cookie:false}"));
    }

    @Test
    void theRestProxyNeedsALoginAndThePermissionToWrite() throws IOException {
        result(ADMIN, "createTopics", "{topics:[{name:'orders'},{name:'logs'},{name:'secret'}]}");
        result(ADMIN, "createUser", "{name:'ann',password:'annsLongPassword',read:['orders'],write:['logs']}");
        String ann = basic("ann", "annsLongPassword");

        assertThat(postRecord(ann, "logs").status()).isEqualTo(200);
        for (String topic : new String[] {"orders", "secret", "missing"}) {
            Response refused = postRecord(ann, topic);
            assertThat(refused.status()).as(topic).isEqualTo(403);
            assertThat(refused.json().get("error_code").asInt()).isEqualTo(40301);
        }
        assertThat(http.get("/topics", ann).json()).isEqualTo(RawClient.JSON.readTree("['logs','orders']"));
        assertThat(http.get("/topics", "Accept: text/html, */*").status()).isEqualTo(401);
        assertThat(postRecord("User-Agent: Fluent-Bit", "logs").status()).isEqualTo(401);
    }

    private Response postRecord(String header, String topic) throws IOException {
        http.send(http.posted("/topics/" + topic, "application/vnd.kafka.json.v2+json", "{\"records\":[{\"value\":1}]}")
                .replaceFirst("\r\n", "\r\n" + header + "\r\n"));
        return http.read();
    }

    @Test
    void whoDoesNotLogInIsToldHowBeforeHisBodyIsRead() throws IOException {
        http.send(http.head("POST", "/rpc", "Content-Type: application/json", "Content-Length: 4000000") + "\r\n");

        Response refused = http.read();

        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.header("WWW-Authenticate")).startsWith("Basic realm=");
        assertThat(refused.message()).contains("Authorization", "curl -u USER", "token");
    }

    @Test
    void whatProvesNothingIsRefusedAndTheNextRequestServed() throws IOException {
        for (String header : List.of(
                "Authorization: Basic",
                "Authorization: Basic !",
                "Authorization: Basic YWRtaW4=",
                "Authorization: Digest abc",
                "Authorization: Bearer mk_wrong",
                "Authorization: Basic YWRtaW46d3Jvbmc=",
                "Cookie: a=b",
                "Cookie: mini-kafka=YWRtaW4.1.99999999999999.abc")) {
            assertThat(http.get("/metrics", header).status()).as(header).isEqualTo(401);

            assertThat(http.get("/health/live").status()).as(header).isEqualTo(200);
            assertThat(http.get("/metrics", ADMIN).status()).as(header).isEqualTo(200);
            assertThat(rpc(header, "listGroups", "{}").status()).as(header).isEqualTo(401);

            http.close(); // the refusal of a body ends the connection
            http = new RawHttp(broker.address());
        }
    }

    @Test
    void pagesLeadToTheLogin() throws IOException {
        assertPage("/health/live", 200, "");
        assertPage("/login", 200, "");
        assertPage("/console.css", 200, "");
        assertPage("/", 303, "login");
        assertPage("/metrics", 303, "login");
    }

    private void assertPage(String path, int status, String location) throws IOException {
        Response page = http.get(path, "Accept: text/html,*/*");

        assertThat(page.status()).as(path).isEqualTo(status);
        assertThat(page.header("Location")).as(path).isEqualTo(location);
    }

    @Test
    void aSessionSaysWhatItsUserMayDo() throws IOException {
        assertThat(http.get("/session?may=WRITE:TOPIC:a&may=ALTER:CLUSTER", ADMIN)
                        .json()
                        .toString())
                .contains("\"unrestricted\":true,\"may\":[true,true]");
        assertThat(http.get("/session?may=WRITE", ADMIN).message())
                .startsWith("may is \"WRITE\"; allowed: OPERATION:TYPE");
        assertThat(http.get("/session?" + "may=READ:GROUP&".repeat(101), ADMIN).message())
                .isEqualTo("may comes 101 times; allowed: 100");
    }

    @Test
    void browsersDoNotAskForThePasswordThemselves() throws IOException {
        Response refused = http.get("/session", "Sec-Fetch-Mode: cors", "Sec-Fetch-Site: same-origin");

        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.header("WWW-Authenticate")).startsWith("Bearer ");
    }

    @Test
    void aBrowserGetsACookieThatANewPasswordEnds() throws IOException {
        Response login = logIn("admin", PASSWORD);
        String cookie = cookieOf(login);
        assertThat(login.header("Set-Cookie"))
                .contains("; HttpOnly", "; SameSite=Strict", "; Path=/", "; Max-Age=43200")
                .doesNotContain("Secure");

        assertThat(http.get("/", cookie, "Accept: text/html").body()).startsWith("<!DOCTYPE html>");
        assertThat(http.get("/session", cookie).json())
                .isEqualTo(RawClient.JSON.readTree("{principal:'User:admin',cookie:true}"));
        assertThat(rpc(cookie, "listGroups", "{}").status()).isEqualTo(200);
        assertThat(http.get("/session", cookie.replaceFirst(".$", "")).status()).isEqualTo(401);
        result(cookie, "changePassword", "{user:'admin',password:'another password'}");

        assertThat(http.get("/session", cookie).status()).isEqualTo(401);
        assertThat(http.exchange("POST", "/logout").header("Set-Cookie")).contains("=; ", "Max-Age=0");
    }

    @Test
    void aLoginNeedsThePasswordInJson() throws IOException {
        String token =
                result(ADMIN, "createToken", "{user:'admin'}").get("token").asText();

        assertThat(logIn("admin", "wrong").status()).isEqualTo(401);
        assertThat(logIn("admin", token).status())
                .as("a cookie would outlive the token")
                .isEqualTo(401);
        assertThat(http.post("/login", "application/json", "{}").status()).isEqualTo(400);
        assertThat(http.post("/login", "application/json", "{\"user\":\"admin\",\"password\":[\"x\"]}")
                        .status())
                .isEqualTo(400);
        assertThat(http.post("/login", "application/json", " ".repeat(100_000)).status())
                .as("strangers get little memory")
                .isEqualTo(413);
        try (RawHttp form = new RawHttp(broker.address())) {
            assertThat(form.post("/login", "application/x-www-form-urlencoded", "user=admin")
                            .status())
                    .isEqualTo(415);
        }
    }

    @Test
    void aUserGetsWhatHisAclsAllow() throws IOException {
        result(ADMIN, "createTopics", "{topics:[{name:'orders'},{name:'salaries'}]}");
        result(ADMIN, "createUser", "{name:'ann',password:'annsLongPassword',read:['orders']}");
        String ann = basic("ann", "annsLongPassword");

        assertThat(http.get("/topics/orders/stream?follow=false&from=earliest&x=1", ann)
                        .status())
                .isEqualTo(400);
        assertThat(http.get("/topics/salaries/stream", ann).status()).isEqualTo(403);
        assertThat(http.get("/metrics", ann).status()).isEqualTo(403);
        assertThat(result(ann, "metadata", "{}").get("topics").findValuesAsText("name"))
                .containsExactly("orders");
    }

    @Test
    void aStreamEndsWithItsUser() throws IOException {
        result(ADMIN, "createTopics", "{topics:[{name:'orders'}]}");
        result(ADMIN, "createUser", "{name:'ann',password:'annsLongPassword',read:['orders']}");
        try (RawHttp stream = new RawHttp(broker.address())) {
            stream.send(stream.head("GET", "/topics/orders/stream", basic("ann", "annsLongPassword")) + "\r\n");
            assertThat(stream.readHead().status()).isEqualTo(200);
            result(ADMIN, "produce", "{partitions:[{topic:'orders',records:[{value:'tea'}]}]}");
            assertThat(stream.readRecord().data()).contains("tea");

            result(ADMIN, "deleteUser", "{name:'ann'}");

            assertThatThrownBy(stream::readRecord).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void aFetchThatWaitsGetsNothingOnceItsUserIsGone() throws IOException {
        result(ADMIN, "createTopics", "{topics:[{name:'orders'}]}");
        result(ADMIN, "createUser", "{name:'ann',password:'annsLongPassword',read:['orders']}");
        try (RawHttp waiting = new RawHttp(broker.address())) {
            waiting.send(request(
                    basic("ann", "annsLongPassword"),
                    "fetch",
                    "{format:'json',maxWaitMs:30000,partitions:[{topic:'orders',partition:0,offset:0}]}"));
            await().until(() -> result(ADMIN, "describeBroker", "{}").toString().contains("User:ann"));

            result(ADMIN, "deleteUser", "{name:'ann'}");
            result(ADMIN, "produce", "{partitions:[{topic:'orders',records:[{value:'tea'}]}]}");

            Response answer = waiting.read();
            assertThat(answer.status()).as(answer.body()).isEqualTo(401);
        }
    }

    /** Whoever has stolen the old one must not have time for another user. */
    @Test
    void aNewPasswordEndsOtherConnectionsAtOnce() throws IOException {
        try (RawClient thief = new RawClient(broker.address())) {
            thief.call("authenticate", "{user:'admin',password:'" + PASSWORD + "'}")
                    .result();
            result(ADMIN, "changePassword", "{user:'admin',password:'another password'}");

            assertThatThrownBy(() -> thief.call("createUser", "{name:'thief',admin:true}"))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void onlyWhoLogsInCanKeepAConnection() throws IOException {
        assertThat(http.get("/session", ADMIN).status()).isEqualTo(200);
        try (RawHttp stranger = new RawHttp(broker.address())) {
            assertThat(stranger.get("/health/live").status()).isEqualTo(200);

            assertThat(stranger.readAll()).as("after 10 s").isEmpty();
        }
        assertThat(http.get("/session", ADMIN).status()).isEqualTo(200);
    }

    @Test
    void strangersDoNotLearnWhichTopicsHaveProblems() throws IOException {
        http.close();
        broker.close();
        FaultyDisk disk = new FaultyDisk();
        start(disk);
        result(ADMIN, "createTopics", "{topics:[{name:'orders'}]}");
        disk.leaveRoomFor(0);
        rpc(ADMIN, "produce", "{partitions:[{topic:'orders',records:[{value:'tea'}]}]}");

        Response stranger = http.get("/health/ready");

        assertThat(stranger.status()).isEqualTo(503);
        assertThat(stranger.body()).contains("not ready").doesNotContain("orders");
        assertThat(http.get("/health/ready", basic("admin", "wrong")).body()).doesNotContain("orders");
        assertThat(http.get("/health/ready", ADMIN).body()).contains("orders-0");
        disk.makeRoom();
    }

    @Test
    void anyHostNameIsRefusedWithLogins() {
        assertThatThrownBy(() -> BrokerConfig.of(
                        Map.of("broker.id", "1", "authentication", "required", "http.allowed.hosts", "a.example, *")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("http.allowed.hosts is *");
    }

    @Test
    void aLogoutThatCannotBeStoredSaysSoAndRemovesTheCookie() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        http.close();
        broker.close();
        start(disk);
        String cookie = cookieOf(logIn("admin", PASSWORD));
        disk.failRename(file -> file.getFileName().toString().startsWith("security.json"));

        Response refused = http.exchange("POST", "/logout", cookie, "Content-Length: 0");

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.message()).contains("a copy of its cookie may work");
        assertThat(refused.header("Set-Cookie")).contains("Max-Age=0");
    }
}
