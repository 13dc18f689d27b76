package io.minikafka.sample.service;

import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
    private final Producer<String, Order> producer;
    private final Billing billing;

    OrderController(Producer<String, Order> producer, Billing billing) {
        this.producer = producer;
        this.billing = billing;
    }

    /** Accepts an order only when the broker has stored it. No thread waits for that. */
    @PostMapping("/orders")
    CompletableFuture<ResponseEntity<Void>> order(@RequestBody Order order) {
        return producer.sendAsync(new ProducerRecord<>(OrderService.ORDERS, order.customer(), order))
                .handle((written, failure) -> failure == null ? HttpStatus.ACCEPTED : HttpStatus.SERVICE_UNAVAILABLE)
                .thenApply(status -> ResponseEntity.status(status).build());
    }

    @GetMapping("/bills")
    Map<String, Integer> bills() {
        return billing.bills();
    }
}
