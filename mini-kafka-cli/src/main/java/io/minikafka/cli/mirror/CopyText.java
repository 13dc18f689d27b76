package io.minikafka.cli.mirror;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.mirror.CopiedGroup;
import io.minikafka.common.mirror.CopiedOffsets;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;

/** What a mirror has copied, in tables: the offsets of its topics on both sides, and its groups and queues. */
final class CopyText {
    private CopyText() {}

    static void print(MirrorDescription mirror, Output out) {
        if (!mirror.offsets.isEmpty()) {
            printOffsets(mirror, out);
        }
        if (mirror.state != MirrorState.PROMOTED) {
            printGroups(mirror, out);
        }
    }

    private static void printOffsets(MirrorDescription mirror, Output out) {
        TextTable table = new TextTable("TOPIC", ">SOURCE START", ">START HERE", ">SOURCE END", ">END HERE");
        for (CopiedOffsets topic : mirror.offsets) {
            table.row(
                    topic.topic,
                    MirrorText.count(topic.sourceStartOffset),
                    MirrorText.count(topic.startOffset),
                    MirrorText.count(topic.sourceEndOffset),
                    MirrorText.count(topic.endOffset));
        }
        out.line("");
        out.line("Offsets " + (mirror.state == MirrorState.PROMOTED ? "at the promotion" : "at the last contact")
                + ", summed over the partitions:");
        table.printTo(out);
        printRest(mirror.topicCount - mirror.offsets.size(), out);
        if (mirror.state == MirrorState.PROMOTED) {
            out.line("END HERE can be higher: a promotion writes markers that end transactions and reset producers.");
        }
    }

    private static void printGroups(MirrorDescription mirror, Output out) {
        out.line("");
        if (mirror.groups.isEmpty()) {
            out.line(
                    mirror.groupCount < 0
                            ? "It is not known yet which groups and queues are copied."
                            : "The mirror has found no group or queue with offsets in these topics.");
            return;
        }
        TextTable table = new TextTable("GROUP", "TYPE", "OFFSETS", ">PARTITIONS");
        for (CopiedGroup group : mirror.groups) {
            table.row(
                    group.groupId,
                    group.isQueue ? "queue" : "consumer group",
                    MirrorText.word(group.state),
                    group.partitions);
        }
        table.printTo(out);
        printRest(mirror.groupCount - mirror.groups.size(), out);
    }

    private static void printRest(int unlisted, Output out) {
        if (unlisted > 0) {
            out.line("and " + Amount.count(unlisted) + " more");
        }
    }
}
