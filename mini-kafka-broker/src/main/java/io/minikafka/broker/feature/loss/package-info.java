/** Serves {@code checkLoss} with the rules of {@code io.minikafka.common.loss}, on a thread that starts with the first request. */
package io.minikafka.broker.feature.loss;
