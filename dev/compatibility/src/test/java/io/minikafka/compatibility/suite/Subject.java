package io.minikafka.compatibility.suite;

import java.util.Locale;

/** What a run of Kafka's tests examines. The broker is ours in both cases. */
enum Subject {
    /** The tests use Kafka's clients. */
    BROKER("expected.txt", "quick.txt"),
    /** The tests use our producer, consumer and share consumer. */
    CLIENTS("clients-expected.txt", "clients-quick.txt");

    /** The subject of this process, from the system property {@code subject}. */
    static final Subject CURRENT =
            valueOf(System.getProperty("subject", "broker").toUpperCase(Locale.ROOT));

    final String expectedFile;
    final String quickFile;

    Subject(String expectedFile, String quickFile) {
        this.expectedFile = expectedFile;
        this.quickFile = quickFile;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
