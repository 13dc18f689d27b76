/** Describes the machine and prepares its memory. */
package io.minikafka.benchmarks.machine;
