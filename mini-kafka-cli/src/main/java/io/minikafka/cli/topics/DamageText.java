package io.minikafka.cli.topics;

import io.minikafka.common.InternalTopics;
import io.minikafka.common.api.DamagedOffsets;

/** What {@code topics check} and {@code doctor} say about damaged records. */
public final class DamageText {
    private DamageText() {}

    public static String of(int broker, DamagedOffsets damage) {
        return damage.partition + " on broker " + broker + ": offsets " + damage.firstOffset + " to "
                + damage.lastOffset + " are " + damage.kind + " (" + damage.file + ")";
    }

    public static String remedy(DamagedOffsets damage) {
        if (damage.repairing) {
            return "the broker is copying the records from another replica, and mini-kafka doctor lists them until it is done."
                    + " Check its disk. If the repair does not end, start all brokers; the broker's log says what it waits for";
        }
        return "no other replica can repair these records. Stop the broker, put the file back from a backup, start it and run"
                + " mini-kafka topics check. Without a backup, " + givingUp(damage);
    }

    /** Consumers skip missing offsets, so a trim would only delete the intact records before them. */
    private static String givingUp(DamagedOffsets damage) {
        if (InternalTopics.NAMES.contains(damage.partition.topic())) {
            return "mini-kafka broker accept-loss gives them up";
        }
        return damage.kind.equals("missing")
                ? "consumers skip these offsets, and mini-kafka topics dismiss-loss " + damage.partition.topic()
                        + " ends this report"
                : "mini-kafka topics trim " + damage.partition.topic() + " -p " + damage.partition.partition()
                        + " --before " + (damage.lastOffset + 1)
                        + " deletes them and all earlier records of the partition";
    }
}
