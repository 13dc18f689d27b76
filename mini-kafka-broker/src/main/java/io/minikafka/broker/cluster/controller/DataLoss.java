package io.minikafka.broker.cluster.controller;

import io.minikafka.common.api.RemoveBroker;

/** What a removal says about the records that only the removed broker has. */
public enum DataLoss {
    REFUSED,
    ACCEPTED,

    /** The request sets neither flag. The removal starts, and waits for the broker or for an unclean election. */
    UNSTATED;

    public static DataLoss of(RemoveBroker.Request request) {
        if (request.loseData) {
            return ACCEPTED;
        }
        return request.requireOtherCopies ? REFUSED : UNSTATED;
    }
}
