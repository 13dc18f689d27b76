package io.minikafka.cli.copy;

import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What identifies a copy across its runs.
 *
 * @param id the group id and the transactional id under which the position is stored
 * @param selection a fingerprint of the options that select records
 */
record CopyJob(String id, TopicDescription source, String target, int targetPartitions, String selection) {
    private static final int SELECTION_CHARS_IN_ID = 8;

    /** The copy under the id that the first selection between these two topics gets. */
    static CopyJob first(TopicDescription source, TargetTopic target, String selection) {
        return new CopyJob(
                CopyGroup.id(source.name(), target.name()), source, target.name(), target.partitions(), selection);
    }

    /** The same copy under an id of its own, for when another selection has that of {@link #first}. */
    CopyJob further() {
        String own = id + "." + selection.substring(0, SELECTION_CHARS_IN_ID);
        return new CopyJob(own, source, target, targetPartitions, selection);
    }

    int sourcePartitions() {
        return source.partitions().size();
    }

    TopicPartition from(int partition) {
        return new TopicPartition(source.name(), partition);
    }

    TopicPartition to(int partition) {
        return new TopicPartition(target, partition);
    }

    List<TopicPartition> sources() {
        return IntStream.range(0, sourcePartitions()).mapToObj(this::from).toList();
    }

    List<TopicPartition> targets() {
        return IntStream.range(0, targetPartitions).mapToObj(this::to).toList();
    }

    CliException cannotContinue(String reason) {
        return CliException.failed(
                "the copy to " + target + " cannot continue: " + reason,
                "copy to a new topic; or run mini-kafka groups delete " + id()
                        + " and add --append, which starts again and can repeat records");
    }

    CliException recreated(String topic) {
        return CliException.failed(
                "topic " + topic + " was deleted and created again during the copy",
                "run the command again to see how to go on");
    }
}
