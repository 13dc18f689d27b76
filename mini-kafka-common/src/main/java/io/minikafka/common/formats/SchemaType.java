package io.minikafka.common.formats;

/** The formats of schemas, by their names in the registry's REST API. */
public enum SchemaType {
    AVRO,
    PROTOBUF,
    JSON
}
