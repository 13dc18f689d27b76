/** The programs of docs/guides/java-clients.md, as an application would have them. */
package io.minikafka.examples;
