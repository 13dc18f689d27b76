package io.minikafka.broker.cluster.controller;

/**
 * How the controller elects leaders.
 *
 * @param unclean whether a replica may lead that lacks committed records, if no other is alive; for topics that do not set it
 * @param preferred whether the first replica of a partition leads again once it is in sync
 */
public record ElectionConfig(boolean unclean, boolean preferred) {
    public static final ElectionConfig DEFAULT = new ElectionConfig(false, true);
}
