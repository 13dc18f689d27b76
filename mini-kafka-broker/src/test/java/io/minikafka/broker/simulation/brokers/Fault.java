package io.minikafka.broker.simulation.brokers;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The table of faults. */
enum Fault {
    KILL(Scope.ANY_BROKER, Outages::kill),
    ABSENCE(Scope.ALONE, Outages::stayAway),
    CHURN(Scope.ALONE, Churn::run),
    STOP(Scope.ANY_BROKER, Outages::stop),
    FREEZE(Scope.ANY_BROKER, Outages::freeze),
    ISOLATION(Scope.ANY_BROKER, Outages::isolate),
    CUT_LINK(Scope.ANY_BROKER, NetworkTrouble::cutLink),
    FAULTY_LINKS(Scope.BAD_BROKER_ALONE, NetworkTrouble::disturbLinks),
    SLOW_CATCH_UP(Scope.BAD_BROKER_ALONE, NetworkTrouble::catchUpSlowly),
    LONG_PAUSE(Scope.BAD_BROKER_ALONE, NetworkTrouble::pauseLong),
    PACKET_LOSS(Scope.BAD_BROKER_ALONE, NetworkTrouble::losePackets),
    RESET_CONNECTIONS(Scope.ANY_BROKER, Outages::resetConnections),
    FULL_DISK(Scope.ANY_BROKER, Outages::fillDisk),
    BLACKOUT(Scope.ALONE, PowerCuts::blackOut),
    POWER_CUT(Scope.BAD_BROKER, PowerCuts::cutOne),
    WORST_RETURN(Scope.BAD_BROKER_ALONE, PowerCuts::returnInWorstOrder),
    LOST_DISK(Scope.BAD_BROKER, Damage::loseDisk),
    CHANGED_FILES(Scope.BAD_BROKER, FileDamage::change),
    CUT_FILES(Scope.BAD_BROKER, FileDamage::cut),
    DELETED_FILES(Scope.BAD_BROKER, FileDamage::delete),
    UNREADABLE_FILES(Scope.BAD_BROKER, FileDamage::makeUnreadable),
    FAILING_FILES(Scope.BAD_BROKER, DiskTrouble::fail),
    SLOW_FILES(Scope.ANY_BROKER, DiskTrouble::delay),
    HANGING_DISK(Scope.BAD_BROKER_ALONE, DiskTrouble::hangOne),
    HANGING_DISKS(Scope.ALONE, DiskTrouble::hangAll),
    WRONG_RETENTION(Scope.BAD_BROKER, Damage::shortenRetention),
    WRONG_CLOCK(Scope.BAD_BROKER, Damage::shiftClock),
    MOVE(Scope.ANY_BROKER, Operations::move),
    THROTTLE(Scope.ANY_BROKER, Operations::throttle),
    RESIZE(Scope.ANY_BROKER, Operations::resize),
    INTERRUPTED_MOVE(Scope.ANY_BROKER, Operations::interruptMove),
    REPLACEMENT(Scope.ALONE, Operations::replace),
    MISTAKEN_REMOVAL(Scope.ALONE, Operations::removeWrongBroker);

    /** Keeps a run within what the cluster promises to survive. */
    enum Scope {
        /** Destroys no data, and may hit all brokers at the same time. */
        ANY_BROKER,
        /** Can destroy data, and so hits the same broker throughout a run, unless its {@link Setup} has no bad broker. */
        BAD_BROKER,
        /** Reduces the redundancy, and so begins in a healthy cluster and overlaps with no other fault. */
        ALONE,
        /** Checks how the healthy brokers react, and so has the limits of both. */
        BAD_BROKER_ALONE
    }

    final Scope scope;

    /** Blocks until the fault is over. */
    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
    final Consumer<Incident> action;

    Fault(Scope scope, Consumer<Incident> action) {
        this.scope = scope;
        this.action = action;
    }

    /** @param names of faults, or "all", separated by commas */
    static Set<Fault> parse(String names) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (String name : names.split(",", -1)) {
            List<Fault> named = Stream.of(values())
                    .filter(fault -> fault.isSelectedBy(name))
                    .toList();
            if (named.isEmpty()) {
                throw new IllegalArgumentException(
                        "there is no fault '" + name + "'; allowed: all, " + List.of(values()));
            }
            faults.addAll(named);
        }
        return faults;
    }

    private boolean isSelectedBy(String name) {
        return name.equals(toString()) || name.equals("all");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
