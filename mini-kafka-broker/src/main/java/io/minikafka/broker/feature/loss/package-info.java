/** Says what a change would delete or break, for commands and the console, on a thread that starts with the first request. */
package io.minikafka.broker.feature.loss;
