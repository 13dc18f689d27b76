/** What the clients share. The manual lists which of these packages are for applications. */
module mini.kafka.common {
    requires transitive com.fasterxml.jackson.databind;
    requires com.fasterxml.jackson.annotation;
    requires com.fasterxml.jackson.core;
    requires com.fasterxml.jackson.datatype.jsr310;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.resolver;
    requires io.netty.transport;
    requires java.management;
    requires org.slf4j;
    requires static com.github.luben.zstd_jni;
    requires static io.opentelemetry.api;
    requires static io.opentelemetry.context;
    requires static org.jspecify;
    requires static org.lz4.java;
    requires static org.xerial.snappy;
    requires static micrometer.core;

    exports io.minikafka.common;
    exports io.minikafka.common.acl;
    exports io.minikafka.common.api;
    exports io.minikafka.common.client;
    exports io.minikafka.common.config;
    exports io.minikafka.common.error;
    exports io.minikafka.common.filter;
    exports io.minikafka.common.formats;
    exports io.minikafka.common.http;
    exports io.minikafka.common.metrics;
    exports io.minikafka.common.micrometer;
    exports io.minikafka.common.mirror;
    exports io.minikafka.common.opentelemetry;
    exports io.minikafka.common.record;
    exports io.minikafka.common.rpc;
    exports io.minikafka.common.sasl;
    exports io.minikafka.common.schema;
    exports io.minikafka.common.serialization;
    exports io.minikafka.common.text;
    exports io.minikafka.common.tls;
}
