/** The HTTP routes: JSON-RPC, streams, searches, health checks and the REST Proxy. */
package io.minikafka.it.http;
