/** Avro: the library parses schemas; walkers with a bound on their work compare them, and turn data into plain JSON and back. */
package io.minikafka.formats.avro;
