package io.minikafka.wire;

/**
 * What Apache Kafka specifies about one API.
 *
 * @param firstFlexibleVersion the first version with compact lengths and tagged fields; {@link Short#MAX_VALUE} if there
 *     is none
 */
public record ApiSpec(int key, String name, int lowestVersion, int highestVersion, int firstFlexibleVersion) {}
