package io.minikafka.common.config;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.util.Optional;

/** Wrong or missing settings. The message has one line for each. */
public final class ConfigException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private String setting; // null if it is unknown; complete before this is thrown

    public ConfigException(String message) {
        super(message);
    }

    public ConfigException(String message, Throwable cause) {
        super(message, cause);
    }

    ConfigException about(String name) {
        setting = name;
        return this;
    }

    /** The name of the first wrong setting, if it is known. */
    public Optional<String> setting() {
        return setting == null && getCause() instanceof ConfigException
                ? ((ConfigException) getCause()).setting()
                : Optional.ofNullable(setting);
    }

    /** As a broker reports it. {@code subject} says whose settings they are, such as "topic orders". */
    public BrokerException refusal(String subject) {
        BrokerException refusal = BrokerException.ofElement(
                ErrorCode.INVALID_CONFIG, subject + ": " + getMessage().replace(System.lineSeparator(), "; "));
        setting().ifPresent(name -> refusal.with(ErrorDetail.SETTING, name));
        return refusal;
    }
}
