/**
 * Protobuf. The parser and the printer of {@code .proto} text are ours. protobuf-java resolves names, reads the values of
 * options, and turns messages into JSON and back. A parsed schema is immutable, so any thread may use it.
 */
package io.minikafka.formats.protobuf;
