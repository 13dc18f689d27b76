/** Queues and their commands, on one broker and in a cluster. */
package io.minikafka.it.queue;
