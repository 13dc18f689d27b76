/**
 * The rules of replication for one partition: what a leader and a follower decide. Both are pure: they take messages and the
 * time, and return what to do. They own no thread; the holder of a partition's role calls them.
 */
package io.minikafka.broker.cluster.replica;
