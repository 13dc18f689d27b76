package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.it.compatibility.IdentityProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Everybody logs in, rightly and wrongly, and changes users in all ways, while everything is logged. Then no secret may be in the
 * log, in an answer, in what a command prints, or in a file where it does not belong.
 */
@Timeout(180)
final class SecretsTest {
    /** In each password, so that it is found, whatever the sentence around it. */
    private static final String MARK = "HideMe";

    private static final String ADMIN = MARK + " of admin";
    private static final String WRONG = MARK + " is wrong";

    @TempDir
    Path folder;

    private final List<Logger> loggers = Stream.of("io.minikafka", "io.netty", "org.jose4j")
            .map(name -> (Logger) LoggerFactory.getLogger(name))
            .toList();
    private final List<Level> levels = new ArrayList<>();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    /** What people may see, by where they see it. */
    private final Map<String, String> seen = new TreeMap<>();

    /** Besides {@link #MARK}. */
    private final List<String> secrets = new ArrayList<>();

    private String jwt;
    private Broker broker;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        log.start();
        for (Logger logger : loggers) {
            levels.add(logger.getLevel());
            logger.setLevel(Level.TRACE);
            logger.setAdditive(false);
            logger.addAppender(log);
        }
        IdentityProvider provider = new IdentityProvider(folder);
        jwt = provider.tokenOf("carol");
        secrets.add(jwt.substring(jwt.lastIndexOf('.') + 1));
        List<String> settings = new ArrayList<>(provider.brokerSettings());
        settings.addAll(List.of(
                "offsets.topic.num.partitions=1",
                "authentication=required",
                "authorization=acl",
                "tls=auto",
                "tls.required=false", // so that clients of a few lines can connect, too
                "admin.password=" + ADMIN,
                "ssl.truststore.type=PKCS12",
                "ssl.truststore.location=" + keystore(),
                "ssl.truststore.password=" + MARK));
        broker = TestBroker.start(folder.resolve("data"), settings.toArray(new String[0]));
    }

    @AfterEach
    void stop() {
        broker.close();
        for (Logger logger : loggers) {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(levels.remove(0));
        }
    }

    private Path keystore() throws IOException, GeneralSecurityException {
        KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        Path file = folder.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            empty.store(out, MARK.toCharArray());
        }
        return file;
    }

    @Test
    void nobodySeesThem() throws Exception {
        overJsonRpc();
        overHttp();
        restart();
        overKafkasProtocol();
        withCommands();
        restart();
        collectKeys();

        log.list.forEach(event -> see("log", event.getFormattedMessage() + traceOf(event)));
        assertThat(seen.get("log"))
                .as("the log has details")
                .contains(
                        "io.netty",
                        "Started broker",
                        "-> json-rpc authenticate",
                        "-> kafka SaslAuthenticate",
                        "-> http ");
        assertHidden();
    }

    /** It reads what it has stored, and forgets how many wrong passwords came from this address. */
    private void restart() throws IOException, GeneralSecurityException {
        stop();
        start();
    }

    private void see(String where, String text) {
        seen.merge(where, text + "\n", String::concat);
    }

    /** Programs print what they catch, with all causes: so the whole text of the stack trace is searched. */
    private void see(String where, Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text, true));
        see(where, text.toString());
    }

    private static String traceOf(ILoggingEvent event) {
        return event.getLoggerName()
                + (event.getThrowableProxy() == null ? "" : ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private void overJsonRpc() throws IOException {
        for (String login : List.of(
                "{user:'admin',password:'" + WRONG + "'}",
                "{user:'admin',password:['" + MARK + "']}",
                "{user:'admin',pasword:'" + MARK + "'}",
                "{mechanism:'PLAIN',data:'" + base64("admin\0" + MARK) + "'}",
                "{mechanism:'PLAIN',data:'" + MARK + "!'}",
                "{mechanism:'OAUTHBEARER',data:'" + base64("n,,\1auth=Bearer " + jwt + "x\1\1") + "'}",
                "{mechanism:'OAUTHBEARER',data:'" + base64("n,,\1auth=Bearer " + jwt + "\1\1") + "'}")) {
            try (RawClient client = new RawClient(broker.address())) {
                see("JSON-RPC", client.call("authenticate", login).envelope().toString());
            }
        }
        try (RawClient client = new RawClient(broker.address())) {
            client.write(RawClient.frame(("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"authenticate\",\"params\":"
                            + "{\"user\":\"admin\",\"password\":\"" + MARK + "\"oops}}")
                    .getBytes(UTF_8)));
            see("JSON-RPC", client.read().envelope().toString());
        }
        try (RawClient admin = new RawClient(broker.address())) {
            admin.call("authenticate", "{user:'admin',password:'" + ADMIN + "'}")
                    .result();
            for (String[] call : new String[][] {
                {"createUser", "{name:'ann',password:'" + MARK + " of ann'}"},
                {"createUser", "{name:'ann',password:'" + MARK + "'}"},
                {"createUser", "{name:'bob',password:{'a':'" + MARK + "'}}"},
                {"changePassword", "{user:'ann',password:'" + MARK + " of ann again'}"},
                {"changePassword", "{user:'nobody',password:'" + MARK + " of nobody'}"},
                {
                    "alterScramCredentials",
                    "{users:[{name:'carl',set:[{mechanism:'SCRAM-SHA-256',iterations:4096,salt:'" + base64("salt")
                            + "',saltedPassword:'" + base64((MARK + " ".repeat(32)).substring(0, 32)) + "'}]}]}"
                },
                {"createAcls", "{acls:[{type:'topic',name:'*',principal:'User:ann',operation:'read'}]}"},
                {"alterQuotas", "{changes:[{user:'ann',set:{producer_byte_rate:1000000}}]}"},
                {"describeConfigs", "{broker:true}"},
                {"describeUsers", "{}"},
                {"describeBroker", "{}"},
                {"describeHistory", "{}"},
                {"describeRefusals", "{}"},
                {"describeLogDirs", "{}"},
                {"metadata", "{}"},
            }) {
                see(
                        "JSON-RPC " + call[0],
                        admin.call(call[0], call[1]).envelope().toString());
            }
        }
    }

    private void overHttp() throws IOException {
        String basic = "Authorization: Basic " + base64("admin:" + ADMIN);
        try (RawHttp http = new RawHttp(broker.address())) {
            for (String page : List.of("/session", "/metrics", "/health/ready")) {
                see("HTTP " + page, http.get(page, basic).toString());
            }
            for (String login : List.of(
                    "Authorization: Basic " + base64("admin:" + WRONG),
                    "Authorization: Basic " + MARK + "!",
                    "Authorization: " + MARK,
                    "Authorization: Bearer mk_" + MARK,
                    "Authorization: Bearer " + MARK,
                    "Authorization: Bearer " + jwt,
                    "Authorization: Bearer " + jwt + "x")) {
                see("HTTP /session", http.get("/session", login).toString());
            }
            see(
                    "HTTP /login",
                    http.post("/login", "application/json", login(WRONG)).toString());
            see(
                    "HTTP /login",
                    http.post("/login", "application/json", login(ADMIN) + "}").toString());
            see(
                    "HTTP /login",
                    http.post("/login", "application/json", "{\"user\":\"" + MARK)
                            .toString());
            String cookie = http.post("/login", "application/json", login(ADMIN))
                    .header("Set-Cookie")
                    .replaceFirst(";.*", "");
            secrets.add(cookie.substring(cookie.lastIndexOf('.') + 1));
            see("HTTP /session", http.get("/session", "Cookie: " + cookie).toString());
            see("HTTP /session", http.get("/session", "Cookie: " + cookie + "x").toString());
        }
    }

    private static String login(String password) {
        return "{\"user\":\"admin\",\"password\":\"" + password + "\"}";
    }

    private void overKafkasProtocol() throws Exception {
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN")) {
            Properties settings = new Properties();
            settings.putAll(settings());
            settings.put("security.protocol", "SASL_SSL");
            settings.put("sasl.mechanism", mechanism);
            settings.put("sasl.jaas.config", jaas(mechanism, ADMIN));
            try (Admin admin = Admin.create(settings)) {
                ConfigResource self = new ConfigResource(ConfigResource.Type.BROKER, "1");
                see(
                        "Kafka's configs",
                        admin.describeConfigs(List.of(self)).all().get().toString());
                see(
                        "Kafka's users",
                        admin.describeUserScramCredentials().all().get().toString());
            }
            settings.put("sasl.jaas.config", jaas(mechanism, WRONG));
            try (Admin admin = Admin.create(settings)) {
                see(
                        "Kafka's errors",
                        catchThrowable(() -> admin.listTopics().names().get()));
            }
        }
    }

    private static String jaas(String mechanism, String password) {
        return "org.apache.kafka.common.security."
                + (mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram")
                + "LoginModule required username=admin password=\"" + password + "\";";
    }

    private Map<String, String> settings(String... more) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "bootstrap.servers",
                TestBroker.addressOf(broker),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                folder.resolve("data/tls/broker.pem").toString()));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    private void withCommands() throws IOException {
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN")) {
            Map<String, String> wrong = settings("user", "admin", "password", WRONG, "sasl.mechanism", mechanism);
            try (MiniKafkaAdmin admin = new MiniKafkaAdmin(wrong)) {
                see("exceptions", catchThrowable(() -> admin.listTopics().join()));
            }
        }
        run(ADMIN, MARK + " of dora\n", "users", "add", "dora", "--password-stdin");
        run(ADMIN, MARK + "\n", "users", "passwd", "dora", "--password-stdin");
        String token = run(ADMIN, "", "tokens", "add", "dora").out().strip();
        assertThat(token).startsWith("mk_");
        secrets.add(token.substring("mk_".length()));
        see("tokens list", run(ADMIN, "", "tokens", "list"));
        see("users list", run(ADMIN, "", "users", "list"));
        see("doctor", run(ADMIN, "", "doctor"));
        see("doctor", run(WRONG, "", "doctor"));
        see("topics list", run(WRONG, "", "topics", "list"));
        see("topics list", run(token, "", "topics", "list"));
    }

    private void see(String where, Ran ran) {
        see(where, ran.out() + ran.err());
    }

    private Ran run(String password, String input, String... args) throws IOException {
        StringWriter text = new StringWriter();
        Properties settings = new Properties();
        settings.putAll(settings("user", "admin", "password", password));
        settings.store(text, null);
        Path file = Files.writeString(folder.resolve("admin.properties"), text.toString());
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--command-config", file.toString(), "--bootstrap-server", TestBroker.addressOf(broker)));
        return CliTestBase.runAsIs(input, Terminals.NONE, new Interrupts(), all.toArray(new String[0]));
    }

    /** Those that the broker has made belong into two files alone. */
    private void collectKeys() throws IOException {
        Path data = folder.resolve("data");
        List<Path> own = List.of(data.resolve("security.json"), data.resolve("tls/broker.key"));
        Matcher keys = Pattern.compile("\"(?:cookieKey|storedKey|serverKey|sha256)\" ?: ?\"([^\"]+)\"")
                .matcher(Files.readString(own.get(0)));
        while (keys.find()) {
            secrets.add(keys.group(1));
        }
        assertThat(secrets).as("three users or more").hasSizeGreaterThan(10);
        secrets.add(Files.readAllLines(own.get(1)).get(1));
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file, ISO_8859_1);
                if (own.contains(file)) {
                    assertThat(text).as(file.toString()).doesNotContain(MARK);
                } else {
                    see(file.toString(), text);
                }
            }
        }
    }

    private void assertHidden() {
        secrets.add(MARK);
        secrets.add(Arrays.toString(MARK.getBytes(UTF_8)).replaceAll("[\\[\\]]", ""));
        for (int shift = 0; shift < 3; shift++) { // in Base64, a text has three forms
            secrets.add(base64(" ".repeat(shift) + MARK + " ")
                    .substring((8 * shift + 5) / 6, 8 * (shift + MARK.length()) / 6));
        }
        seen.forEach((where, text) -> {
            for (String secret : secrets) {
                int at = text.indexOf(secret);
                assertThat(at < 0 ? "" : text.substring(Math.max(0, at - 200), Math.min(text.length(), at + 200)))
                        .as(where)
                        .isEmpty();
            }
        });
    }
}
