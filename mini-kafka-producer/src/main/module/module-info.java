/** The producer. */
module mini.kafka.producer {
    requires transitive mini.kafka.common;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.transport;
    requires org.slf4j;
    requires static io.opentelemetry.api;
    requires static io.opentelemetry.context;
    requires static org.jspecify;

    exports io.minikafka.producer;
    exports io.minikafka.producer.opentelemetry;
}
