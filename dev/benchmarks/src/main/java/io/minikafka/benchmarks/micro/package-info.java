/** JMH benchmarks of the code that runs for each record or request: {@code java -cp ... org.openjdk.jmh.Main}. */
package io.minikafka.benchmarks.micro;
