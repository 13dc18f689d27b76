package io.minikafka.it;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Broker 1 in this process, on a free port. */
public final class TestBroker {
    private TestBroker() {}

    /** Starts it on a data folder; {@code settings} are of the form {@code key=value}. */
    public static Broker start(Path data, String... settings) throws IOException {
        return start(FileSystem.local(), BrokerClock.system(), data, settings);
    }

    public static Broker start(FileSystem files, BrokerClock clock, Path data, String... settings) throws IOException {
        Map<String, String> all = new HashMap<>(Map.of("broker.id", "1", "port", "0", "data.dir", data.toString()));
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            all.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return Broker.start(BrokerConfig.of(all), files, clock);
    }

    public static String addressOf(Broker broker) {
        return "127.0.0.1:" + broker.address().getPort();
    }
}
