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
 *
 * <p>A consumer is not thread-safe, and concurrent use throws a {@code ConcurrentModificationException}. Only
 * {@code wakeup} may be called from any thread.
 *
 * <p>While fetches return at most 16 KiB, {@code poll} sends them and runs the event loop during its wait. The
 * consumer's thread takes over 5 ms after that wait. It takes over immediately if there is a task such as a commit, if
 * a {@code poll} returns nothing, or if the application's thread waits without running the loop. If the application
 * last came back within 0.1 ms, {@code poll} returns its records first. The next wait, or the takeover, then sends the
 * next fetch.
 *
 * <p>{@code PollPace} says when the consumer's thread keeps the loop. The {@code poll} of a share consumer runs the
 * loop only for a request that carries accepts.
 *
 * <p>Pending work is bounded:
 *
 * <ul>
 *   <li>A consumer buffers about {@code max.partition.fetch.bytes} per partition, and {@code prefetch.max.bytes} in
 *       total. The number of pending commits is bounded. If the application does not call {@code poll} for
 *       {@code max.poll.interval.ms}, the consumer gives up its partitions.
 *   <li>A share consumer has one {@code receive} in flight, and holds the records of one response. If the application
 *       does not call {@code poll} for {@code max.poll.interval.ms}, the consumer leaves its group until the next
 *       {@code poll}.
 *   <li>A listener has a bounded buffer between its polling thread, which is not a daemon, and the daemon threads of
 *       its handlers.
 * </ul>
 */
package io.minikafka.consumer;
