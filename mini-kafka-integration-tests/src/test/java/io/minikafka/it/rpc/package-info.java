/** The JSON-RPC protocol over sockets, also on a faulty network. */
package io.minikafka.it.rpc;
