/** Serializers that keep their schemas in the registry of the broker. */
package io.minikafka.serializers;
