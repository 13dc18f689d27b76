/** The commands {@code schemas …}, and the parsed schemas with which other commands decode and encode records. */
package io.minikafka.cli.schemas;
