/** Brings one topic back from a restore point into the running cluster. {@code TopicRestores} owns the threads. */
package io.minikafka.broker.feature.bucket.topic;
