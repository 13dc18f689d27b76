package io.minikafka.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.SharedBroker;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.core.KafkaTemplate;

/** Spring Boot with {@code @KafkaListener}, {@code @RetryableTopic} and {@code @Transactional}. */
@ExtendWith(SharedBroker.class)
@Timeout(120)
final class SpringTest {
    private final KafkaClients clients;

    SpringTest(KafkaClients clients) {
        this.clients = clients;
    }

    @Test
    void aListenerGetsWhatATemplateSends() throws Exception {
        try (ConfigurableApplicationContext context = SpringApplication.run(
                ListenerApplication.class,
                "--spring.kafka.bootstrap-servers=" + clients.address(),
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--spring.main.banner-mode=off")) {
            @SuppressWarnings("unchecked") // Spring Boot makes it for any types
            KafkaTemplate<String, String> template = context.getBean(KafkaTemplate.class);
            ListenerApplication application = context.getBean(ListenerApplication.class);

            template.send("orders", "good").get();
            assertThat(application.handled.poll(60, TimeUnit.SECONDS)).isEqualTo("good");
            template.send("orders", "bad").get();
            assertThat(application.handled.poll(60, TimeUnit.SECONDS)).isEqualTo("dead: bad");
        }
    }

    @Test
    void aTransactionalMethodWritesAllItsRecordsOrNone() throws Exception {
        String topic = clients.topic("payments", 1);
        try (ConfigurableApplicationContext context = SpringApplication.run(
                PaymentApplication.class,
                "--spring.kafka.bootstrap-servers=" + clients.address(),
                "--spring.kafka.producer.transaction-id-prefix=" + topic,
                "--spring.main.banner-mode=off")) {
            PaymentApplication.Payments payments = context.getBean(PaymentApplication.Payments.class);

            payments.pay(topic, "first");
            assertThatThrownBy(() -> payments.pay(topic, "bad")).isInstanceOf(IllegalArgumentException.class);
            payments.pay(topic, "last");
        }

        assertThat(clients.readCommitted(topic, 4))
                .containsExactly("first booked", "first paid", "last booked", "last paid");
    }
}
