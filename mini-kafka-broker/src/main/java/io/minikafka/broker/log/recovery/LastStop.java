package io.minikafka.broker.log.recovery;

/** How the broker stopped before this start. */
public enum LastStop {
    CLEAN,
    UNCLEAN
}
