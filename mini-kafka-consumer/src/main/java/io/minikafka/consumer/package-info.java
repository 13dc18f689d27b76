/**
 * The consumer that applications embed.
 *
 * <p>It uses two threads, which share only metrics, {@code PrefetchMemory} and {@code PartitionProgress}.
 * The application's polling thread owns subscription, positions
 * and buffered records, and runs every callback ({@link io.minikafka.consumer.MiniKafkaConsumer}, {@code PollLoop},
 * {@code Partitions}, {@code FetchCollector}, {@code PositionResolver}, {@code OffsetCommitter}, {@code
 * AssignmentHandler}). One daemon thread, the event loop, owns connections, fetch requests and group membership ({@code
 * Network}, {@code Fetcher}, {@code OffsetClient}, {@code Coordinator}, {@code GroupMembership}, {@code
 * SubscriptionResolver}). They send each other immutable messages: to the event loop as tasks, to the polling thread
 * through its {@code Mailbox}. Each request of one side causes at most one message of the other. The number of requests
 * is bounded (one fetch and one lookup for each partition, a fixed number of commits), and so are both queues.
 *
 * <p>{@link io.minikafka.consumer.MiniKafkaShareConsumer} has the same two threads. {@code SharePollLoop}, {@code
 * HeldRecords} and {@code Acknowledger} belong to its polling thread, {@code ShareFetcher} and {@code ShareMembership} to
 * its event loop.
 */
package io.minikafka.consumer;
