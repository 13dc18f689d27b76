/** Shows in simulated time that a response means a durable change, and that a start finishes an interrupted deletion. */
package io.minikafka.it.durability;
