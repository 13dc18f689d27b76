/** Brokers that have run for long, on a clock that the test moves. */
package io.minikafka.it.age;
