/** What the Javadoc of Kafka's clients promises and Kafka's tests leave out. Each test runs on Kafka's clients and on ours. */
package io.minikafka.compatibility.contracts;
