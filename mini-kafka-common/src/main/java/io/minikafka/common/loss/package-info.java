/**
 * Finds out which records a change would delete. The rules only send ordinary requests, so the broker runs them for {@code checkLoss},
 * and the commands run them against brokers of any release. This package is not for applications.
 */
package io.minikafka.common.loss;
