package io.minikafka.it.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.feature.mirror.SchemaCopy;
import io.minikafka.broker.feature.mirror.SchemaProblem;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a mirror copies from a registry: from another broker's, or from a server that the test plays. */
@Timeout(120)
final class SchemaCopyTest {
    private static final String COLOR = "schema:'{\"type\":\"enum\",\"name\":\"Color\",\"symbols\":[\"RED\"]}'";
    private static final String REFERS = "schema:'[\"Color\"]',references:[{name:'Color',subject:'z/color',version:1}]";

    @TempDir
    Path folder;

    private SchemaCopy copy;
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private Broker target;
    private MiniKafkaAdmin admin;
    private RegistryScript here;
    private HttpServer server;
    private volatile int listStatus = 200; // of the route that only Mini Kafka has

    @BeforeEach
    void start() throws IOException {
        target = TestBroker.start(folder.resolve("target"));
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(target)));
        here = new RegistryScript(target.address());
        copy = new SchemaCopy(target.state().schemas().leader());
    }

    @AfterEach
    void stop() {
        copy.close();
        admin.close();
        target.close();
        if (server != null) {
            server.stop(0);
        }
    }

    private List<String> copyAll(String url, Map<String, String> config) {
        return copy
                .copy(
                        new MirrorImage(
                                "move",
                                "",
                                config,
                                "",
                                "",
                                -1,
                                0,
                                url,
                                false,
                                MirrorState.RUNNING,
                                false,
                                false,
                                false,
                                1,
                                1,
                                MirrorHistory.EMPTY),
                        List.of("orders"),
                        true)
                .join()
                .stream()
                .map(SchemaProblem::text)
                .toList();
    }

    @Test
    void eachBrokerOfAClusterCopiesThroughTheLeaderOfTheRegistry() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder.resolve("cluster"), 3)) {
            for (int id = 1; id <= 3; id++) {
                copy.close();
                copy = new SchemaCopy(cluster.broker(id).state().schemas().leader());
                here.run("""
                        PUT /config/NAME {compatibility:'NONE'} => {}
                        POST /subjects/NAME/versions {$INT} => {id:1}
                        POST /subjects/NAME/versions {$LONG} => {id:2}
                        DELETE /subjects/NAME/versions/1 => 1
                        """.replace("NAME", "s" + id));

                assertThat(copyAll("http://" + TestBroker.addressOf(target), Map.of()))
                        .isEmpty();

                new RegistryScript(cluster.broker(id).address()).run("""
                        GET /subjects/NAME/versions => [2]
                        GET /subjects/NAME/versions/2 => {id:2}
                        GET /config/NAME => {compatibilityLevel:'NONE'}
                        """.replace("NAME", "s" + id));
            }
        }
    }

    @Test
    void idsVersionsReferencesDeletesAndLevelsArriveAndTheModeStays() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            String url = "http://" + TestBroker.addressOf(source);
            RegistryScript there = new RegistryScript(source.address());
            there.run("""
                    PUT /config {compatibility:'NONE'} => {}
                    POST /subjects/n/versions {$INT} => {id:1}
                    POST /subjects/z%2Fcolor/versions {COLOR} => {id:2}
                    POST /subjects/a/versions {REFERS} => {id:3}
                    POST /subjects/n/versions {$LONG} => {id:4}
                    DELETE /subjects/n/versions/1 => 1
                    PUT /config/n {compatibility:'FULL'} => {}
                    PUT /mode {mode:'READONLY'} => {}
                    """.replace("COLOR", COLOR).replace("REFERS", REFERS));

            assertThat(copyAll(url, Map.of())).isEmpty();
            here.run("""
                    GET /subjects/a/versions/1 => {id:3,references:[{subject:'z/color',version:1}]}
                    GET /subjects/n/versions => [2]
                    GET /subjects/n/versions/2 => {id:4}
                    GET /schemas/ids/1 => {$INT}
                    GET /config => {compatibilityLevel:'NONE'}
                    GET /config/n => {compatibilityLevel:'FULL'}
                    GET /mode => {mode:'READWRITE'}
                    """);

            there.run("""
                    PUT /mode {mode:'READWRITE'} => {}
                    DELETE /subjects/a => [1]
                    DELETE /subjects/z%2Fcolor => [1]
                    """);
            assertThat(copyAll(url, Map.of())).isEmpty();
            assertThat(copyAll(url, Map.of())).isEmpty();
            here.run("""
                    GET /subjects => ['n']
                    POST /subjects/own/versions {$DOUBLE} => {version:1}
                    """);
            assertThat(ownId())
                    .as("far from the ids that the source gives out next")
                    .isGreaterThanOrEqualTo(10_000_000);
        }
    }

    @Test
    void theLevelOfASubjectWithoutVersionsIsCopiedUnlessThatSubjectHasVersionsHere() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            new RegistryScript(source.address()).run("""
                    PUT /config/planned {compatibility:'FULL'} => {}
                    PUT /config/own {compatibility:'NONE'} => {}
                    """);
            here.run("POST /subjects/own/versions {$INT} => {version:1}");

            assertThat(copyAll("http://" + TestBroker.addressOf(source), Map.of()))
                    .containsExactly(
                            "the compatibility of subject own is not copied: the subject has versions here and none there");
            here.run("""
                    GET /config/planned => {compatibilityLevel:'FULL'}
                    GET /config/own => !40408
                    """);
        }
    }

    @Test
    void aSourceWithoutSuchAListIsAskedForTheSubjectsOfItsTopicsAndALevelComesBeforeTheFirstVersion()
            throws IOException {
        String level = "{\"compatibilityLevel\":\"FULL\"}";
        Map<String, String> bodies = Map.of(
                "/subjects", "[\"b\"]",
                "/subjects/b/versions", "[1]",
                "/subjects/b/versions/1", "{\"id\":7,\"schema\":\"\\\"int\\\"\"}",
                "/config/b", level,
                "/config/orders-key", level);
        String url = serve(exchange -> {
            String body = bodies.get(exchange.getRequestURI().getPath());
            answer(body == null ? 404 : 200, body == null ? "{}" : body).handle(exchange);
        });
        listStatus = 404;

        List<String> problems = copyAll(url, Map.of());

        here.run("GET /config/orders-key => {compatibilityLevel:'FULL'}");
        assertThat(asked).containsSubsequence("/config/b", "/subjects/b/versions/1");
        assertThat(problems).singleElement().asString().contains("cannot list the subjects that have a config");
        listStatus = 503;
        assertThatThrownBy(() -> copyAll(url, Map.of())).hasMessageContaining("it answers 503");
    }

    private int ownId() {
        return admin.schemas().listSchemas().join().stream()
                .filter(one -> one.subject.equals("own"))
                .findAny()
                .orElseThrow()
                .id;
    }

    @Test
    void whatClashesIsNamedAndStaysAndTheRestIsCopiedAlsoIfClientsMayNotRegister() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            new RegistryScript(source.address()).run("""
                    POST /subjects/n/versions {$INT} => {id:1}
                    POST /subjects/z%2Fcolor/versions {COLOR} => {id:2}
                    POST /subjects/a/versions {REFERS} => {id:3}
                    POST /subjects/n/versions {$LONG} => {id:4}
                    PUT /config/z%2Fcolor {compatibility:'NONE'} => {}
                    POST /subjects/z%2Fcolor/versions {$DOUBLE} => {id:5}
                    """.replace("COLOR", COLOR).replace("REFERS", REFERS));
            here.run("""
                    POST /subjects/z%2Fcolor/versions {COLOR} => {id:1}
                    PUT /config {compatibility:'FULL'} => {}
                    PUT /mode {mode:'READONLY'} => {}
                    """.replace("COLOR", COLOR.replace("RED", "BLUE")));

            assertThat(copyAll("http://" + TestBroker.addressOf(source), Map.of()))
                    .containsExactly(
                            "the compatibility of the registry is not copied: it is FULL here and BACKWARD there",
                            "subject z/color is not copied, because it has other versions here: version 1 of subject z/color has the id 1, not 2",
                            "schema a:1 is not copied: it refers to subject z/color, which is not copied",
                            "schema n:1 is not copied: id 1 means another schema");
            here.run("""
                    GET /subjects => ['n','z/color']
                    GET /subjects/n/versions/2 => {id:4}
                    GET /subjects/z%2Fcolor/versions => [1]
                    GET /config/z%2Fcolor => !40408
                    POST /subjects/b/versions?import=true {$INT,id:9} => !42210
                    """);
        }
    }

    @Test
    void aProtobufSchemaKeepsTheRuleForIndexesOfItsSource() throws IOException {
        String url = serve(exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (path.contains("/old/")) { // as release 8d47a080 responds
                exchange.getResponseHeaders()
                        .set(
                                "Content-Security-Policy",
                                "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                                        + " object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'");
            }
            String version = "{\"id\":" + path.length() + ",\"schemaType\":\"PROTOBUF\",\"schema\":\"message M {}\"}";
            String body =
                    path.equals("/subjects") ? "[\"old\",\"confluent\"]" : path.endsWith("/versions") ? "[1]" : version;
            answer(path.startsWith("/subjects") ? 200 : 404, body).handle(exchange);
        });

        assertThat(copyAll(url, Map.of())).isEmpty();

        here.run("""
                GET /subjects/old/versions/1 => {declaredIndexes:false}
                GET /subjects/confluent/versions/1 => {declaredIndexes:true}
                """);
    }

    @Test
    void contractsContextsAndUnknownSettingsAreNamed() throws IOException {
        Map<String, String> bodies = Map.of(
                "/api/subjects", "[\":.dev:a\",\"b\"]",
                "/api/subjects/b/versions", "[1]",
                "/api/subjects/b/versions/1",
                        "{\"id\":7,\"schema\":\"\\\"int\\\"\",\"ruleSet\":{\"domainRules\":[{}]}}");
        String url = serve(exchange -> {
            String body = bodies.get(exchange.getRequestURI().getPath());
            answer(body == null ? 404 : 200, body == null ? "{}" : body).handle(exchange);
        });

        assertThat(copyAll(url + "/api/", Map.of("schema.registry.ssl.keystore.key", "secret")))
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo("the setting schema.registry.ssl.keystore.key has no effect"),
                        one -> assertThat(one).contains(":.dev:a", "context"),
                        one -> assertThat(one).contains("b:1", "data contract"));
        here.run("GET /subjects => []");
    }

    @Test
    void aReferenceMayNameTheDefaultContextUnlessTheSourceHasThatNameItself() throws IOException {
        String referring = "{'id':%d,'schema':'\\'int\\'','references':[{'name':'n','subject':'%s','version':1}]}";
        Map<String, String> versions = Map.of(
                "a",
                referring.formatted(7, ":.:x"),
                "b",
                referring.formatted(8, ":.:y"),
                "x",
                "{'id':5,'schema':'\\'long\\''}",
                "y",
                "{'id':6,'schema':'\\'float\\''}");
        String url = serve(exchange -> {
            String[] path = exchange.getRequestURI().getPath().split("/", -1);
            String body = !path[1].equals("subjects")
                    ? "{}"
                    : path.length == 2 ? "['a','b','x','y',':.:y']" : path.length == 4 ? "[1]" : versions.get(path[2]);
            answer(200, body.replace('\'', '"')).handle(exchange);
        });

        for (int run = 0; run < 2; run++) {
            assertThat(copyAll(url, Map.of()))
                    .satisfiesExactlyInAnyOrder(
                            one -> assertThat(one).contains("subject :.:y is not copied", "context"),
                            one -> assertThat(one).contains("b:1", "refers to subject :.:y"));
        }
        here.run("GET /subjects/x/versions/1/referencedby => [7]");
    }

    @Test
    void normalizeAndThePolicyAreCopiedAndOtherConfigsAreNamed() throws IOException {
        Map<String, String> bodies = Map.of(
                "/config", "{\"compatibilityLevel\":\"FULL\",\"normalize\":true,\"validateFields\":false}",
                "/subjects", "[\"b\"]",
                "/subjects/b/versions", "[1]",
                "/subjects/b/versions/1", "{\"id\":7,\"schema\":\"\\\"int\\\"\"}",
                "/config/b",
                        "{\"normalize\":false,\"compatibilityPolicy\":\"LENIENT\",\"compatibilityGroup\":\"major\"}");
        String url = serve(exchange ->
                answer(200, bodies.get(exchange.getRequestURI().getPath())).handle(exchange));

        assertThat(copyAll(url, Map.of()))
                .containsExactly(
                        "the config compatibilityGroup of subject b is not copied: this registry does not support it");
        here.run("""
                GET /config => {compatibilityLevel:'FULL',normalize:true}
                GET /config/b => {compatibilityInherited:true,normalize:false,compatibilityPolicy:'LENIENT'}
                PUT /config {normalize:false} => {}
                """);
        assertThat(copyAll(url, Map.of()))
                .contains("the config normalize of the registry is not copied: it is false here and true there");
    }

    @Test
    void eachVersionThatIsNotCopiedIsNamedAfterTheTotal() throws IOException {
        List<Integer> numbers = IntStream.rangeClosed(1, 30).boxed().toList();
        String url = serve(exchange -> {
            String path = exchange.getRequestURI().getPath();
            String body = path.equals("/subjects")
                    ? "[\"s\"]"
                    : path.endsWith("/versions")
                            ? numbers.toString()
                            : "{\"id\":1,\"schema\":\"\",\"metadata\":{\"a\":1}}";
            answer(path.startsWith("/subjects") ? 200 : 404, body).handle(exchange);
        });

        List<String> problems = copyAll(url, Map.of());

        assertThat(problems.get(0)).contains("30 versions that are not copied");
        assertThat(numbers)
                .allSatisfy(number -> assertThat(problems.toString()).containsPattern("s:" + number + "\\b"));
    }

    @Test
    void whatTheSourceListsButDoesNotReturnIsNamedAndAnInvalidProtoFileIsCopied() throws IOException {
        Map<String, String> bodies = Map.of(
                "/subjects", "[\"a/b\",\"c\"]",
                "/subjects/c/versions", "[1,2]",
                "/subjects/c/versions/2", "{\"id\":7,\"schemaType\":\"PROTOBUF\",\"schema\":\"option (x) = 1;\"}");
        String url = serve(exchange -> {
            String body = bodies.get(exchange.getRequestURI().getPath());
            answer(body == null ? 404 : 200, body == null ? "{}" : body).handle(exchange);
        });

        assertThat(copyAll(url, Map.of()))
                .containsExactly(
                        "schema c:1 is not copied: the source lists it, but answers 404 for it",
                        "subject a/b is not copied: the source lists it, but returns no versions of it");
        here.run("GET /schemas/ids/7 => {schema:'option (x) = 1;'}");
    }

    @Test
    void theLoginComesFromTheSourceConfig() throws IOException {
        String url = serve(exchange -> {
            String login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            answer(List.of("Basic YW5uOnNlY3JldA==", "Bearer token").contains(login) ? 200 : 401, "[]")
                    .handle(exchange);
        });

        copy.check(url, Map.of("basic.auth.user.info", "ann:secret")).join();
        copy.check(url, Map.of("schema.registry.basic.auth.user.info", "ann:secret"))
                .join();
        copy.check(url, Map.of("schema.registry.bearer.auth.token", "token")).join();
        assertRefused(
                url, Map.of("basic.auth.user.info", "bob:secret"), "it answers 401; the source config needs a login");
        assertRefused(url, Map.of("schema.registry.bearer.auth.token", "secret\nHost: x"), "not visible ASCII");
        assertRefused(url, Map.of("schema.registry.ssl.truststore.certificates", "secret"), "certificates in PEM");
    }

    @Test
    void whatIsNoRegistryIsToldWithoutASecretOrItsResponse() throws IOException {
        String url = serve(exchange -> {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            switch (exchange.getRequestURI().getPath()) {
                case "/moved/subjects" -> answer(302, "secret").handle(exchange);
                case "/page/subjects" -> answer(200, "secret").handle(exchange);
                case "/object/subjects" -> answer(200, "{\"a\":\"secret\"}").handle(exchange);
                case "/long/subjects" -> answer(200, " ".repeat(5 << 20)).handle(exchange);
                default -> answer(404, "secret").handle(exchange);
            }
        });

        assertRefused(url.replace("//", "//ann:secret@"), Map.of(), "is not http://HOST:PORT");
        assertRefused(folder.toUri().toString(), Map.of(), "is not http://HOST:PORT");
        assertThat(asked).isEmpty();
        assertRefused(url + "/moved", Map.of(), "redirects are not followed");
        assertThat(asked).containsExactly("/moved/subjects");
        assertRefused(url + "/page", Map.of(), "not that of a schema registry");
        assertRefused(url + "/object", Map.of(), "not that of a schema registry");
        assertRefused(url + "/long", Map.of(), "too long; allowed: 4194304 bytes");
        assertRefused(url, Map.of(), "404, so it is no schema registry");
    }

    @Test
    void aCertificateIsTrustedIfTheSourceConfigHasIt() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"), "tls=auto")) {
            String url = "https://" + TestBroker.addressOf(source);
            String pem = Files.readString(folder.resolve("source/tls/broker.pem"));

            assertRefused(
                    url,
                    Map.of(),
                    "schema.registry.ssl.truststore.location in the file of mini-kafka mirror create --source-config, or"
                            + " schema.registry.ssl.truststore.certificates in the source config");
            copy.check(url, Map.of("schema.registry.ssl.truststore.certificates", pem.replace('\n', ' ')))
                    .join();
        }
    }

    private void assertRefused(String url, Map<String, String> config, String reason) {
        assertThatThrownBy(() -> copy.check(url, config).join())
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret");
    }

    private String serve(HttpHandler handler) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI().getPath());
            boolean isList = exchange.getRequestURI().getPath().endsWith("/schemas/configured-subjects");
            (isList ? answer(listStatus, "{\"subjects\":[]}") : handler).handle(exchange);
        });
        server.start();
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static HttpHandler answer(int status, String body) {
        return exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        };
    }
}
