package io.minikafka.broker.connection;

/**
 * What a listener serves to a peer that has not proved who it is. Apache Kafka's controller port gives out no records, so people
 * leave it without logins. The values are in the order of their size: each includes the one before.
 */
public enum ListenerScope {
    /** A controller listener: what finds the cluster, the tools of {@code --bootstrap-controller}, probes and metrics. */
    CONTROLLER,

    /** The only listener of a node that is only a controller: also what the other nodes ask of their controller. */
    NODES,

    /** A listener for clients. */
    ALL;

    public boolean includes(ListenerScope needed) {
        return compareTo(needed) >= 0;
    }

    /** The message for a request that a controller listener does not serve. */
    public static String refusal(String request) {
        return request + " is not served at a controller listener without a login; connect to a listener that is not in"
                + " controller.listener.names";
    }
}
