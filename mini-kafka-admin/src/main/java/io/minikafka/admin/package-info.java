/**
 * The client that manages topics, configs, groups and logs: {@link io.minikafka.admin.MiniKafkaAdmin}.
 *
 * <p>Threads: any thread may call the methods, which do not wait. One daemon thread, the event loop, sends and retries
 * requests and completes the futures.
 *
 * <p>{@code AdminCalls} implements the methods.
 */
package io.minikafka.admin;
