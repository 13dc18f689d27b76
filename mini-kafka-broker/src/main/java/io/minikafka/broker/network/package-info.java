/**
 * The listening sockets, the admission of new connections, and the first bytes that decide which protocol a connection speaks.
 * Knows no protocol. Everything of a connection runs on its event loop.
 */
package io.minikafka.broker.network;
