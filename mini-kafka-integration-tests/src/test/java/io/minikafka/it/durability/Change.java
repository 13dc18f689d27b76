package io.minikafka.it.durability;

import java.util.List;
import java.util.Optional;

/**
 * A request that changes something, and how a client sees that.
 *
 * @param given the requests that prepare it
 * @param ending the request that reports the end, if the first one only begins the change
 */
record Change(Call request, Effect effect, List<Call> given, Needs needs, Optional<Call> ending) {
    enum Needs {
        NOTHING,
        CLUSTER,
        LOGINS,
        /** Broker {@link Changes#SOURCE} runs, and has the topic {@code events}. */
        SOURCE,
        BUCKET,
        /** The brokers have lost the records of {@code orders}. */
        LOSS
    }

    static Change change(Call request, Effect effect, Call... given) {
        return new Change(request, effect, List.of(given), Needs.NOTHING, Optional.empty());
    }

    Change needs(Needs setting) {
        return new Change(request, effect, given, setting, ending);
    }

    Change followedBy(Call report) {
        return new Change(request, effect, given, needs, Optional.of(report));
    }

    @Override
    public String toString() {
        return request.name() + " " + request.params();
    }
}
