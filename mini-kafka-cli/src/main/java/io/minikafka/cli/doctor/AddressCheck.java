package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Reach;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.Metadata;
import java.util.List;

/**
 * Checks the address that the broker names to its clients. They connect to it for records and groups, so both fail if it is
 * wrong, for example behind a mapped port. Administration works all the same, because it needs only the bootstrap address.
 */
record AddressCheck(Session session, CommonOptions common) {
    private static final String ADVICE =
            "set advertised.host and advertised.port of the broker to an address under which clients reach it";

    List<Finding> findings(String clusterId) {
        List<Metadata.Broker> brokers = session.metadata().brokers;
        return brokers.stream()
                .map(broker -> finding(Reach.hostAndPort(broker.host, broker.port), clusterId, brokers.size() > 1))
                .toList();
    }

    private Finding finding(String address, String clusterId, boolean hasOthers) {
        String todo = hasOthers ? "start it if it does not run; else " + ADVICE : ADVICE;
        String told = "the broker tells clients to connect to " + address;
        try (Session named = open(common.at(address), hasOthers)) {
            String found = named.versions().clusterId;
            return found.equals(clusterId)
                    ? Finding.ok("address", told + ", where they reach it")
                    : Finding.fail("address", told + ", but the broker there belongs to cluster " + found, ADVICE);
        } catch (CliException e) {
            return Finding.fail("address", told + ", where they do not reach it: " + e.getMessage(), todo);
        }
    }

    /** A silent broker of a cluster must not hold up the checks of the others. */
    private static Session open(CommonOptions broker, boolean hasOthers) {
        if (hasOthers) {
            Reach.requireAnswer(broker);
        }
        return new Session(broker);
    }
}
