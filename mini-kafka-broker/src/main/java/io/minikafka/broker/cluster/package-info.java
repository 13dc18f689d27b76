/**
 * What a broker does because it belongs to a cluster: bootstrapping or joining it, staying registered, talking to the other
 * brokers, and being the controller. The subpackages have the controller's decisions, replication, and the forwarding of
 * requests. A single broker loads no class of this package.
 */
package io.minikafka.broker.cluster;
