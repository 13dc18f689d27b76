/**
 * Serializers that keep their schemas in the registry of the broker.
 *
 * <p>{@code SchemaSerializer}, {@code SchemaDeserializer} and the pair for each format reach it through
 * {@code Registry}.
 */
package io.minikafka.serializers;
