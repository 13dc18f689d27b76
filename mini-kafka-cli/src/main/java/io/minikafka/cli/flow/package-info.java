/** The command {@code flow}. */
package io.minikafka.cli.flow;
