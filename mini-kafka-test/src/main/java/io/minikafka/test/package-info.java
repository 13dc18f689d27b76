/**
 * Tests code that uses Kafka against a real broker inside the test's own process: {@link io.minikafka.test.MiniKafka}, and
 * {@link io.minikafka.test.MiniKafkaTest} for JUnit.
 *
 * <p>{@code MiniKafka} and {@code MiniKafkaExtension} are built on {@code RunningBroker} and {@code FaultHook}.
 */
package io.minikafka.test;
