/**
 * Share groups in the group coordinator: their members, and the stored state of their partitions. The coordinator's thread
 * owns everything here.
 */
package io.minikafka.broker.feature.queue.group;
