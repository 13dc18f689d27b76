/** The entry points: {@link Main} for the process, and {@link Broker} for a broker inside another program. */
package io.minikafka.broker;
