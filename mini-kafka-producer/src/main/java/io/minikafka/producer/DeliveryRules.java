package io.minikafka.producer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.util.Optional;
import java.util.function.Supplier;

/** The settings that decide when a batch fails for good, and the errors that name them. Immutable. */
final class DeliveryRules {
    final boolean idempotent;
    final int retries;
    final long deliveryTimeoutMs;
    private final String sizeLimits;

    DeliveryRules(ProducerConfig config) {
        this.idempotent = config.idempotent;
        this.retries = config.retries;
        this.deliveryTimeoutMs = config.deliveryTimeoutMs;
        this.sizeLimits = config.batchSizes + "max.request.size " + config.maxRequestSize;
    }

    BrokerException refusal(ProducerBatch batch, BrokerException error) {
        String attempts = batch.failures == 0 ? "" : " after " + (batch.failures + 1) + " attempts";
        String limits = error.code() == ErrorCode.MESSAGE_TOO_LARGE ? "; limits: " + sizeLimits : "";
        return new BrokerException(
                        error.code(), batch + " failed" + attempts + limits + ": " + error.getMessage(), error)
                .with(ErrorDetail.TOPIC, batch.partition.topic());
    }

    BrokerException timedOut(ProducerBatch batch, Supplier<Optional<BrokerException>> lastError) {
        Optional<BrokerException> last = Optional.ofNullable(batch.lastError).or(lastError);
        BrokerException timeout = new BrokerException(
                ErrorCode.REQUEST_TIMED_OUT,
                batch + " not acknowledged within " + deliveryTimeoutMs + " ms (delivery.timeout.ms); "
                        + last.map(e -> "last error: " + e.code() + ": " + e.getMessage())
                                .orElse("no error came before"),
                last.orElse(null));
        return last.isPresent() ? timeout : timeout.with(ErrorDetail.SETTING, "delivery.timeout.ms");
    }
}
