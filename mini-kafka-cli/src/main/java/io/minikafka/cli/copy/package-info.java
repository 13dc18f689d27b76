/** {@code topics copy}. It runs on the main thread. */
package io.minikafka.cli.copy;
