package io.minikafka.cli.topics;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.api.LostOffsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The words for the losses that brokers report. */
public final class LossText {
    public static final String REMEDY = "Write lost records again, and check the offsets of the groups that read them";
    public static final String DISMISS = "Then end this report: mini-kafka topics dismiss-loss";

    private LossText() {}

    static String of(TopicPartition partition, int broker, LostOffsets loss) {
        return partition + " on broker " + broker + ": " + loss.description
                + (isStored(loss)
                        ? ", found at " + Instant.ofEpochMilli(loss.timeMs).truncatedTo(ChronoUnit.SECONDS)
                        : "");
    }

    /** The losses that stay until they are dismissed. */
    static List<LostOffsets> stored(DescribeLogDirs.Partition log) {
        return log.losses.stream().filter(LossText::isStored).toList();
    }

    public static boolean isStored(LostOffsets loss) {
        return !loss.kind.equals(LostOffsets.GAP);
    }
}
