/** The {@code bucket} commands. */
package io.minikafka.cli.bucket;
