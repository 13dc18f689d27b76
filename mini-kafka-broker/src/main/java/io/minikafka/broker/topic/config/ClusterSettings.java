package io.minikafka.broker.topic.config;

import io.minikafka.common.config.Parser;
import java.util.List;

/**
 * Topic configs that change nothing on a single broker. They are accepted, because applications and tools for Kafka set
 * them on the topics that they create.
 */
final class ClusterSettings {
    static final List<TopicSetting<?>> ALL = List.of(
            TopicSetting.of(
                    "min.insync.replicas",
                    "min.insync.replicas",
                    "-1",
                    Parser.int32Or(-1, 1, Integer.MAX_VALUE),
                    "Minimum number of replicas that must have a record before an acks=all write succeeds; -1 means half of"
                            + " the replicas, rounded up. It has no effect on a single broker, and a value given at startup"
                            + " applies only to new topics"),
            TopicSetting.of(
                    "unclean.leader.election.enable",
                    "unclean.leader.election.enable",
                    "false",
                    Parser.bool(),
                    "Whether an out-of-sync replica may become leader, which can lose records. It has no effect on a single broker"),
            TopicSetting.of(
                    "segment.jitter.ms",
                    "log.roll.jitter.ms",
                    "0",
                    Parser.int64(0, Long.MAX_VALUE),
                    "Without effect: segments roll at segment.ms without jitter"),
            TopicSetting.of(
                    "file.delete.delay.ms",
                    "log.segment.delete.delay.ms",
                    "60000",
                    Parser.int64(0, Long.MAX_VALUE),
                    "Without effect: files are deleted as soon as they have no readers"),
            TopicSetting.of(
                    "preallocate",
                    "log.preallocate",
                    "false",
                    Parser.bool(),
                    "Without effect: segment files grow as records are appended"));

    private ClusterSettings() {}
}
