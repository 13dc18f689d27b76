/** The commands {@code context …}, which give names to clusters. */
package io.minikafka.cli.context;
