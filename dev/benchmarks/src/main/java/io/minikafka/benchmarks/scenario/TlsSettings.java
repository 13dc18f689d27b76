package io.minikafka.benchmarks.scenario;

import io.minikafka.broker.tls.MadeCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings with which a stand's broker and its clients use TLS. */
record TlsSettings(Map<String, String> broker, Map<String, String> clients) {
    /** Creates a certificate in the stand's folder. */
    static TlsSettings of(Stand stand) throws Exception {
        MadeCertificate.in(stand.folder(), Set.of(), Optional.empty());
        Path certificate = stand.folder().resolve("broker.pem");
        Path keystore = Files.writeString(
                stand.folder().resolve("keystore.pem"),
                Files.readString(stand.folder().resolve("broker.key")) + Files.readString(certificate));
        Map<String, String> trust =
                Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", certificate.toString());
        Map<String, String> clients = new HashMap<>(trust);
        clients.put("security.protocol", "SSL");
        Map<String, String> tls = new HashMap<>(trust); // Kafka's broker also connects to itself
        tls.put("ssl.keystore.type", "PEM");
        tls.put("ssl.keystore.location", keystore.toString());
        tls.putAll(
                stand.ours()
                        ? Map.of("tls", "on")
                        : Map.of(
                                "listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT",
                                "inter.broker.listener.name", "PLAINTEXT"));
        return new TlsSettings(tls, clients);
    }
}
