/** The process in which the clients of a system run. */
package io.minikafka.benchmarks.worker;
