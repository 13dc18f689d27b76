package io.minikafka.cli.copy;

import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What identifies a copy across its runs.
 *
 * @param selection a fingerprint of the options that select records
 */
record CopyJob(TopicDescription source, String target, String selection) {
    /** The group id and the transactional id under which the checkpoints are stored. */
    String id() {
        return CopyGroup.id(source.name(), target);
    }

    int partitions() {
        return source.partitions().size();
    }

    TopicPartition from(int partition) {
        return new TopicPartition(source.name(), partition);
    }

    TopicPartition to(int partition) {
        return new TopicPartition(target, partition);
    }

    List<TopicPartition> sources() {
        return IntStream.range(0, partitions()).mapToObj(this::from).toList();
    }

    List<TopicPartition> targets() {
        return IntStream.range(0, partitions()).mapToObj(this::to).toList();
    }

    CliException cannotContinue(String reason) {
        return new CliException(
                ExitCode.FAILED,
                "the copy to " + target + " cannot continue: " + reason,
                "copy to a new topic; or run mini-kafka groups delete " + id()
                        + " and add --append, which starts again and can repeat records");
    }

    CliException recreated(String topic) {
        return new CliException(
                ExitCode.FAILED,
                "topic " + topic + " was deleted and created again during the copy",
                "run the command again to see how to go on");
    }
}
