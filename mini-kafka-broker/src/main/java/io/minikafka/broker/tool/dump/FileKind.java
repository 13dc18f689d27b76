package io.minikafka.broker.tool.dump;

/** The kinds of files in a partition's folder, by the end of their names. */
enum FileKind {
    LOG(".log"),
    OFFSET_INDEX(".index"),
    TIME_INDEX(".timeindex"),
    TRANSACTION_INDEX(".txnindex"),
    SNAPSHOT(".snapshot"),
    CHECKPOINT("-checkpoint");

    private final String suffix;

    FileKind(String suffix) {
        this.suffix = suffix;
    }

    String suffix() {
        return suffix;
    }
}
