/** The simulation of whole brokers: their machines, the faults, and the checks. {@code docs/internals/simulation.md} describes it. */
package io.minikafka.broker.simulation.brokers;
