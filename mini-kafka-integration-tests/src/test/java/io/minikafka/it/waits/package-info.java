/** Requests that wait: for records, or for the creation of an internal topic. */
package io.minikafka.it.waits;
