/** The admin client. */
module mini.kafka.admin {
    requires transitive mini.kafka.common;
    requires com.fasterxml.jackson.core;
    requires io.netty.common;
    requires io.netty.transport;
    requires org.slf4j;

    exports io.minikafka.admin;
}
