package io.minikafka.compatibility;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** A Spring Boot application that writes several records, or none. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableTransactionManagement
public class PaymentApplication {
    @Bean
    public Payments payments(KafkaTemplate<String, String> template) {
        return new Payments(template);
    }

    /** Its methods are transactions. */
    public static class Payments {
        private final KafkaTemplate<String, String> template;

        Payments(KafkaTemplate<String, String> template) {
            this.template = template;
        }

        @Transactional
        public void pay(String topic, String order) {
            template.send(topic, order + " booked");
            if (order.startsWith("bad")) {
                throw new IllegalArgumentException(order);
            }
            template.send(topic, order + " paid");
        }
    }
}
