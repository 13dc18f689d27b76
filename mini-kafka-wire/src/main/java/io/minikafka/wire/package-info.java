/**
 * Apache Kafka's messages over Netty buffers.
 *
 * <p>Apache Kafka describes each message in a JSON file, and the kafka-clients jar contains these files. The build turns
 * those that the broker needs into the classes of {@link io.minikafka.wire.message}; {@code dev/wire-generator}
 * does that, and {@code target/generated-sources/wire} has the result. Neither the broker nor this module contains
 * kafka-clients.
 *
 * <p>A request has final fields, and a constructor that reads a frame: {@code new FetchRequest(new WireReader(frame),
 * version)}. A response has public fields with the specified defaults, and {@code write(new WireWriter(buffer), version)}.
 * A response that only has a list of results also has a constructor that takes it.
 * Requests and responses begin after their header, which is a message too. The few messages that are both read and
 * written have both. Callers pass only versions that {@link io.minikafka.wire.message.ApiSpecs} names. A {@link
 * io.minikafka.wire.ServedApi} pairs a request with its response.
 *
 * <ul>
 *   <li>A field that the version does not have gets its default when it is read. When it is written, it is left out if the
 *       specification calls it ignorable or gives it a tag; otherwise it must have its default.
 *   <li>Tagged structs that are absent are null. Unknown tags are skipped.
 *   <li>{@code records} are a part of the frame in requests. In responses, only their length is in the buffer, and {@link
 *       io.minikafka.wire.WireWriter#cuts} says where to send their bytes.
 * </ul>
 *
 * <p>{@link io.minikafka.wire.client} has the other side of a few APIs: each request is a {@link
 * io.minikafka.wire.ClientRequest}, which is written, and its response is read.
 *
 * <p><b>To support another API</b>, add its key to {@code wire.apis} or {@code wire.client.apis} in this module's {@code pom.xml}.
 *
 * <p><b>To support a newer Apache Kafka</b>, raise {@code kafka.version} in the root {@code pom.xml} and run the tests:
 * they compare every message in every version with the classes of kafka-clients, and the broker's table of APIs with the
 * new specifications. If a message has a type of field that none had before, the generated code does not compile until
 * {@link io.minikafka.wire.WireReader} or {@link io.minikafka.wire.WireWriter} gets a method with the name of that type.
 *
 * <p>Threads: no object is safe for use by several threads at once.
 */
package io.minikafka.wire;
