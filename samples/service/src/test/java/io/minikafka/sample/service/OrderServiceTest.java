package io.minikafka.sample.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.QueueHeaders;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerClosedException;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.test.MiniKafka;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The timeout is shorter than the two minutes for which a producer keeps a record without a broker. */
@Timeout(90)
class OrderServiceTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final HttpClient http = HttpClient.newHttpClient();
    private MiniKafka kafka;
    private ConfigurableApplicationContext service;

    @BeforeEach
    void start() {
        kafka = MiniKafka.start().createTopic("orders", 1).createTopic("orders-dead", 1);
        service = SpringApplication.run(
                OrderService.class,
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--mini-kafka.bootstrap-servers=" + kafka.bootstrapServers());
        await().atMost(LONG).until(() -> get("/actuator/health").statusCode() == 200);
    }

    @AfterEach
    void stop() {
        service.close();
        kafka.close();
    }

    @Test
    void validOrdersAreBilledAndOthersBecomeDeadLetters() throws Exception {
        kafka.send("orders", "ann", "no JSON");
        assertThat(post("{\"id\":\"free\",\"customer\":\"ann\",\"cents\":0}")).isEqualTo(202);
        assertThat(post("{\"id\":\"tea\",\"customer\":\"ann\",\"cents\":250}")).isEqualTo(202);
        kafka.send("orders", "ann", "{\"id\":\"cake\",\"cents\":400,\"newField\":true}");

        await().atMost(LONG).untilAsserted(() -> assertThat(get("/bills").body())
                .contains("\"tea\":250", "\"cake\":400")
                .doesNotContain("free"));
        assertThat(kafka.topic("orders-dead").awaitRecords(2))
                .hasSize(2)
                .anySatisfy(letter -> assertThat(letter.value()).isEqualTo("no JSON"))
                .anySatisfy(letter -> assertThat(letter.headers().get(QueueHeaders.DEAD_MESSAGE)).contains("positive price"));
        assertThat(get("/actuator/health").statusCode()).isEqualTo(200);
        service.close();
        assertThat(kafka.group("billing").committedOffset("orders", 0)).isEqualTo(4);
    }

    @Test
    @SuppressWarnings("unchecked") // the service has one producer
    void duringAnOutageTheServiceIsUnhealthyAndStillShutsDown() throws Exception {
        assertThat(post("{\"id\":\"tea\",\"customer\":\"ann\",\"cents\":250}")).isEqualTo(202);
        await().atMost(LONG).until(() -> get("/bills").body().contains("tea"));
        Producer<String, Order> producer = service.getBean(Producer.class);
        Listener listener = service.getBean(Listener.class);

        kafka.close();
        var unsent = producer.sendAsync(new ProducerRecord<>("orders", new Order("cake", "bob", 400)));

        await().atMost(LONG).until(() -> get("/actuator/health").statusCode() == 503);
        assertThat(get("/actuator/health").body()).contains("CONNECTING");
        service.close();
        assertThat(listener.stopped()).isDone();
        assertThat(unsent).isDone();
        assertThatThrownBy(unsent::join).hasCauseInstanceOf(ProducerClosedException.class);
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private int post(String order) throws IOException, InterruptedException {
        HttpRequest request = request("/orders")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(order))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private HttpRequest.Builder request(String path) {
        String port = service.getEnvironment().getProperty("local.server.port");
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }
}
