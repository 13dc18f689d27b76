/**
 * Avro, Protobuf and JSON Schema: parsing, comparing, decoding and encoding.
 *
 * <p>The subpackages {@code avro}, {@code protobuf} and {@code json} each implement {@code Format}.
 */
package io.minikafka.formats;
