package io.minikafka.it.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;

/** The version of the kafka-clients in this class loader. Kafka's own class for that is not in the same package in all versions. */
final class ClientVersion {
    private ClientVersion() {}

    static String read() {
        Properties build = new Properties();
        try (InputStream in = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            build.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return build.getProperty("version");
    }
}
