package kafka.coordinator.transaction;

/** Kafka has moved this class. The previous release's {@code TransactionsTest} needs the name to be loaded, for a test that is skipped. */
public final class CoordinatorEpochAndTxnMetadata {
    private CoordinatorEpochAndTxnMetadata() {}
}
