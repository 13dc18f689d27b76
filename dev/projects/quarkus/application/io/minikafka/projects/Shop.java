package io.minikafka.projects;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** The application under test. */
@ApplicationScoped
public class Shop {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    @Inject
    @Channel("sent")
    Emitter<String> orders;

    @Incoming("received")
    void bill(String order) {
        received.add(order);
    }

    /** Sends an order, and returns what the consumer gets. */
    public String order(String order) throws InterruptedException {
        orders.send(order);
        return received.poll(60, TimeUnit.SECONDS);
    }
}
