/**
 * Decides which records a search finds: by text, and by a condition on keys and values as JSON. It runs on the thread that reads
 * the records, and never waits.
 */
package io.minikafka.broker.filter;
