/**
 * The settings of a broker: their keys, the listeners, and how options, files and variables are combined. Everything here is
 * immutable, or is used by the thread that starts the broker.
 */
package io.minikafka.broker.config;
