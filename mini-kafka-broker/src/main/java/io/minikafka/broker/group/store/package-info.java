/** What is kept of a group: its records in {@code __consumer_offsets}, its latest rebalances, and its share of the heap. */
package io.minikafka.broker.group.store;
