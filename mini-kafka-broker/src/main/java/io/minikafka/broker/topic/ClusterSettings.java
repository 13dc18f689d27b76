package io.minikafka.broker.topic;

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
                    "Without effect on a single broker. In a cluster: how many replicas must have a record before acks=all is"
                            + " answered; -1 for half of them, rounded up. The value with which a broker starts is for new topics"),
            TopicSetting.of(
                    "unclean.leader.election.enable",
                    "unclean.leader.election.enable",
                    "false",
                    Parser.bool(),
                    "Without effect on a single broker. In a cluster: whether a replica that lacks records may become leader"),
            TopicSetting.of(
                    "segment.jitter.ms",
                    "log.roll.jitter.ms",
                    "0",
                    Parser.int64(0, Long.MAX_VALUE),
                    "Without effect: segments are rolled exactly when segment.ms says so"),
            TopicSetting.of(
                    "file.delete.delay.ms",
                    "log.segment.delete.delay.ms",
                    "60000",
                    Parser.int64(0, Long.MAX_VALUE),
                    "Without effect: files are deleted as soon as nobody reads them"),
            TopicSetting.of(
                    "preallocate",
                    "log.preallocate",
                    "false",
                    Parser.bool(),
                    "Without effect: files grow with their records"));

    private ClusterSettings() {}
}
