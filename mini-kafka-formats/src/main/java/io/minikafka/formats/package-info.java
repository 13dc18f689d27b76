/** Avro, Protobuf and JSON Schema: parsing, comparing, decoding and encoding. */
package io.minikafka.formats;
