package io.minikafka.broker.topic.config;

import io.minikafka.broker.log.segment.RetentionConfig;
import java.util.List;

/**
 * How the retention of a topic treats its readers.
 *
 * @param consumedBy the groups in {@code retention.consumed.by}
 * @param own the limits that the topic itself sets. Unlike inherited ones, they delete unfinished jobs
 * @param unread how long a record stays for a group that is no queue. If the topic deletes finished jobs, the broker's default
 *     replaces each limit that the topic has lifted
 */
public record QueueRetention(List<String> consumedBy, RetentionConfig own, RetentionConfig unread) {}
