/** The consumer, the share consumer and the listener. */
module mini.kafka.consumer {
    requires transitive mini.kafka.common;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.transport;
    requires org.slf4j;
    requires static io.opentelemetry.api;
    requires static io.opentelemetry.context;
    requires static org.jspecify;

    exports io.minikafka.consumer;
    exports io.minikafka.consumer.listener;
    exports io.minikafka.consumer.opentelemetry;
    exports io.minikafka.consumer.ownership;
}
