/** The clients of the simulation of whole brokers. Each remembers what it was promised, and throws an error when a promise is broken. */
package io.minikafka.broker.simulation.workload;
