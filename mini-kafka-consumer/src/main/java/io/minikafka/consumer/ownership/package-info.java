/**
 * What the listener needs of a consumer beyond its public API, because it still works on records after later polls. This package
 * is internal.
 */
package io.minikafka.consumer.ownership;
