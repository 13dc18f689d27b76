package io.minikafka.it.ledger;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.admin.Admin;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A broker on the test kit's clock, and the administrator's way to it. Its rules for records have their defaults. */
final class Site implements AutoCloseable {
    private static final String PASSWORD = "the-first-password";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TestClock clock = TestClock.ticking();
    private final FaultyDisk disk = new FaultyDisk();
    private final Path data;
    private final boolean isSecured;
    private Map<String, String> login = Map.of();
    private Broker broker;
    private Admin admin;

    private Site(Path data, boolean isSecured) {
        this.data = data;
        this.isSecured = isSecured;
    }

    static Site start(Path data, boolean isSecured) {
        Site site = new Site(data, isSecured);
        if (isSecured) {
            site.login = Map.of("user", "admin", "password", PASSWORD);
        }
        site.open();
        if (isSecured) { // a token, because each check of a password is slow on purpose
            String token = site.admin
                    .createToken("admin", Duration.ofDays(3000))
                    .join()
                    .token();
            site.login = Map.of("user", "admin", "password", token, "sasl.mechanism", "PLAIN");
        }
        return site;
    }

    private void open() {
        List<String> settings = new ArrayList<>(List.of(
                "num.network.threads=1", "offsets.topic.num.partitions=1", "transaction.state.log.num.partitions=1"));
        if (isSecured) {
            settings.addAll(List.of("authentication=required", "admin.password=" + PASSWORD));
        }
        try {
            broker = TestBroker.start(disk, clock, data, settings.toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        admin = new MiniKafkaAdmin(settings());
        admin.listGroups().join(); // waits until they are loaded
    }

    /** After a kill, no file changes any more. The new broker has another port, so earlier clients stay cut off. */
    void restart(boolean kills) {
        if (kills) {
            disk.stopAfter(0);
        }
        close();
        disk.goOn();
        open();
    }

    /** Each timer runs as often as it is due. */
    void runFor(Duration time) {
        clock.advance(time);
    }

    /** Each timer that becomes due runs once, which makes weeks cheap. Open transactions outlast this, as they do a suspend. */
    void pass(Duration time) {
        clock.standStill(time);
    }

    long nowMs() {
        return clock.millis();
    }

    /** Clients stamp their records with the time of the machine. */
    long toBrokerTime(long timestampMs) {
        return clock.toBrokerTime(timestampMs);
    }

    String address() {
        return TestBroker.addressOf(broker);
    }

    Map<String, String> login() {
        return login;
    }

    /** For a client of the administrator. */
    Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", address());
        return settings;
    }

    Admin admin() {
        return admin;
    }

    JsonNode rpc(String method, Map<String, ?> params) {
        try {
            return JSON.readTree(
                    admin.rpc(method, JSON.writeValueAsString(params)).join());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        admin.close();
        broker.close();
    }
}
