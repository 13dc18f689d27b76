package io.minikafka.broker.cluster.controller;

import io.minikafka.common.api.RemoveBroker;

/** What a removal says about the records that only the removed broker has. */
public enum DataLoss {
    REFUSED,
    ACCEPTED,

    /**
     * As in all requests of earlier releases. Their command checks {@code --lose-data} itself, and gives up the records with an
     * unclean election. The removal starts, and waits for that election or for the broker.
     */
    UNSTATED;

    public static DataLoss of(RemoveBroker.Request request) {
        if (request.loseData) {
            return ACCEPTED;
        }
        return request.requireOtherCopies ? REFUSED : UNSTATED;
    }
}
