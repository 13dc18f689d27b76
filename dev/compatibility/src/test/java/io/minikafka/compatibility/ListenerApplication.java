package io.minikafka.compatibility;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.TopicBuilder;

/** A Spring Boot application as anybody writes it for Kafka: a topic, a listener, and topics for what fails. */
@SpringBootConfiguration
@EnableAutoConfiguration
public class ListenerApplication {
    final BlockingQueue<String> handled = new LinkedBlockingQueue<>();

    @Bean
    public NewTopic orders() {
        return TopicBuilder.name("orders").partitions(2).build();
    }

    @RetryableTopic(attempts = "2", backOff = @BackOff(delay = 100))
    @KafkaListener(topics = "orders", groupId = "billing")
    public void handle(String order) {
        if (order.startsWith("bad")) {
            throw new IllegalArgumentException(order);
        }
        handled.add(order);
    }

    @DltHandler
    public void handleDead(String order) {
        handled.add("dead: " + order);
    }
}
