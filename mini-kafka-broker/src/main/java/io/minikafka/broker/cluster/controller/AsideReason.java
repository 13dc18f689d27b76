package io.minikafka.broker.cluster.controller;

/** Why a broker asks the controller to let other replicas take over from all of its own. */
public enum AsideReason {
    NONE,
    DISK,
    NETWORK
}
