package io.minikafka.common.rpc;

/**
 * The former name of {@link io.minikafka.common.error.BrokerException}, and its superclass.
 *
 * <p>This file only lets the compiler accept the subclass. The class in the jar comes from {@code src/main/deprecated}
 * and also has a {@code code()} that returns the former {@link ErrorCode}. The virtual machine allows two methods that
 * differ only in their result, and programs can call both, but the compiler refuses to compile the second one.
 *
 * @deprecated use {@link io.minikafka.common.error.BrokerException}
 */
@Deprecated
public class BrokerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    protected BrokerException(
            io.minikafka.common.error.ErrorCode code, String message, Throwable cause, boolean withStackTrace) {
        super(message, cause, true, withStackTrace);
    }
}
