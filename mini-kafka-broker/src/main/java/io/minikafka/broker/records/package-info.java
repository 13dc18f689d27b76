/**
 * Writes, fetches and searches records, for all protocols and for followers.
 */
package io.minikafka.broker.records;
