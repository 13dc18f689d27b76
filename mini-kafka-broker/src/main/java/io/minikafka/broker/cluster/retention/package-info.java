/**
 * Keeps one broker's wrong settings or clock from deleting data. The nodes exchange both on the cluster's event loop. Each then uses the
 * time of the majority, and the settings that keep the most.
 */
package io.minikafka.broker.cluster.retention;
