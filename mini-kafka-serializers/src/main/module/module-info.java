/** Serializers for schemas. An application also requires the library of its format. */
module mini.kafka.serializers {
    requires transitive mini.kafka.common;
    requires mini.kafka.admin;
    requires com.fasterxml.jackson.core;
    requires com.fasterxml.jackson.databind;
    requires static com.google.protobuf;
    requires static com.networknt.schema;
    requires static org.apache.avro;

    exports io.minikafka.serializers;
}
