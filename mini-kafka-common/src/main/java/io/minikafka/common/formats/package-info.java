/**
 * What programs know of Avro, Protobuf and JSON Schema: how a record names its schema, and the interface to
 * mini-kafka-formats.jar, which holds the libraries. It uses the caller's thread. Applications need none of it.
 */
package io.minikafka.common.formats;
