package io.minikafka.cli.topics;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DamagedOffsets;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.api.LostOffsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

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

    /** The loss of an older broker, which has only a sentence for it. The same field also describes damage, which is no loss. */
    public static Optional<String> ofOlderBroker(DescribeLogDirs.Partition log) {
        return log.loss.filter(loss -> log.losses.isEmpty() && !loss.endsWith(DamagedOffsets.LOSS_SUFFIX));
    }
}
