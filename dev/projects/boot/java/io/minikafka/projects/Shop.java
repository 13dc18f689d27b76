package io.minikafka.projects;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** The application under test. */
@SpringBootApplication
public class Shop {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final KafkaTemplate<String, String> template;

    Shop(KafkaTemplate<String, String> template) {
        this.template = template;
    }

    @KafkaListener(id = "billing", topics = "${shop.topic}")
    void bill(String order) {
        received.add(order);
    }

    /** Sends an order, and returns what the listener gets. */
    public String order(String order) throws InterruptedException {
        template.send("orders", order);
        return received.poll(60, TimeUnit.SECONDS);
    }
}
