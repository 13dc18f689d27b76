/**
 * Threads, time, chance and a network that depend only on a seed. An agent redirects the product's calls to them when its classes are
 * loaded, so the product needs no seams for them.
 *
 * <p>Threads: only one runs at a time, so nothing here or in the code that uses it needs a lock.
 */
package io.minikafka.broker.simulation.runtime;
