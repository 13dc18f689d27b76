/**
 * The producer that applications embed: {@link io.minikafka.producer.MiniKafkaProducer}.
 *
 * <p>Threads: the application's threads serialize, choose the partition and write records into the open batch of their
 * partition, under that partition's lock. One daemon thread, the event loop, does the rest: it closes and sends
 * batches, retries them in order, and completes futures and callbacks.
 *
 * <p>The producer is thread-safe. Inside a callback, {@code flush} throws an exception and {@code close} returns
 * immediately.
 *
 * <p>Unless the producer lingers or has a {@code transactional.id}, {@code send} writes a record of up to 16 KiB to the
 * socket itself if no other record is queued or in flight. The write does not block. The producer's thread still reads
 * the response and runs the callback.
 *
 * <p>A producer buffers up to {@code buffer.memory} bytes, and {@code send} then blocks for at most
 * {@code max.block.ms}. At most {@code max.in.flight.requests.per.connection} requests are in flight to each broker.
 *
 * <p>To read the implementation, start with {@code Accumulator} and {@code Sender}. {@code Linger} and {@code BatchSizes}
 * decide when a batch leaves and how large it grows.
 */
package io.minikafka.producer;
