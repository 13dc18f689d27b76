/**
 * The one place that builds and takes down all parts of a broker. Begin with {@link BrokerStart}.
 *
 * <p>A thread runs until {@code Broker.close}, and finishes its queued tasks first. These threads have further rules:
 *
 * <ul>
 *   <li>Each event loop starts with its first connection. If there is only one, it also accepts connections.
 *   <li>The transaction thread runs once the broker has had a transactional producer, also after a restart.
 *   <li>The lag thread starts when lag is first requested while a group is lagging.
 *   <li>A flush thread stops after an idle minute.
 *   <li>Two threads open the logs. If there are more than 200 logs, sixteen close them.
 *   <li>The watchdog reopens a closed port. It exits the process with status 1 if a thread has died or the port stays
 *       closed for a minute.
 *   <li>Inside a test, the watchdog runs only after {@code Broker.watch}, metrics are sampled only while they are being
 *       read, and there is no shutdown hook.
 * </ul>
 *
 * <p>{@code Broker.close} stops the components in the reverse of their startup order: watchdog, queues, requests,
 * network, metrics, schemas, mirrors, the backup, transactions, groups, cleaner, replication, logs, metadata, flush,
 * storage, the lock on the data directory, and view. Closing the logs includes the last flush and writing the file
 * {@code clean-shutdown}.
 */
package io.minikafka.broker.start;
