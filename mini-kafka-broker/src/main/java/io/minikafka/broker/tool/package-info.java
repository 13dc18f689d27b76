/** The commands of the broker's program that work on files and start no broker. Each runs on the main thread. */
package io.minikafka.broker.tool;
