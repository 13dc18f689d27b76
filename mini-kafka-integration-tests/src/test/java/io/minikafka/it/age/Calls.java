package io.minikafka.it.age;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.kafka.RawKafka;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.awaitility.core.ConditionFactory;

/**
 * The connections of one day, in both protocols. A request is repeated until it succeeds, because leaders move. They use no client
 * library, whose memory and threads would count as the brokers'.
 */
final class Calls implements AutoCloseable {
    /** The error of each method whose earlier attempt has succeeded, although it did not say so. */
    private static final Map<String, String> DONE_ALREADY = Map.of(
            "createTopics",
            "TOPIC_ALREADY_EXISTS",
            "deleteTopics",
            "UNKNOWN_TOPIC_OR_PARTITION",
            "deleteGroups",
            "GROUP_ID_NOT_FOUND");

    private final AgingBrokers brokers;
    private final String secret;
    private final Map<Integer, RawClient> json = new HashMap<>();
    private final Map<Integer, RawKafka> kafka = new HashMap<>();

    /** @param secret the password or a token of {@code admin} */
    Calls(AgingBrokers brokers, String secret) {
        this.brokers = brokers;
        this.secret = secret;
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    private static <T> T repeated(Callable<T> attempt) {
        AtomicReference<T> result = new AtomicReference<>();
        eventually().untilAsserted(() -> result.set(attempt.call()));
        return result.get();
    }

    /** Returns the result, in which no element has failed. */
    JsonNode call(String method, String params) {
        return call(() -> 1, method, params);
    }

    JsonNode call(IntSupplier broker, String method, String params) {
        AtomicInteger attempts = new AtomicInteger();
        return repeated(() -> {
            boolean isRepeated = attempts.incrementAndGet() > 1;
            JsonNode response = ask(broker.getAsInt(), method, params);
            assertThat(response.findValues("error"))
                    .as("%s %s", method, params)
                    .allMatch(error ->
                            isRepeated && error.at("/data/error").asText().equals(DONE_ALREADY.get(method)));
            return response.get("result");
        });
    }

    /** Returns the whole response to a single attempt. */
    JsonNode ask(int id, String method, String params) throws IOException {
        if (!json.containsKey(id)) {
            RawClient client = new RawClient(brokers.address(id));
            JsonNode login = client.call("authenticate", "{user:'admin',password:'" + secret + "'}")
                    .envelope();
            if (login.has("error")) {
                client.close();
                return login;
            }
            json.put(id, client);
        }
        return json.get(id).call(method, params).envelope();
    }

    AbstractResponse call(IntSupplier broker, AbstractRequest request) {
        return repeated(() -> succeeded(request, kafka(broker.getAsInt()).call(request)));
    }

    private static AbstractResponse succeeded(AbstractRequest request, AbstractResponse response) {
        assertThat(response.errorCounts())
                .as("%s: %s", request.apiKey(), response)
                .containsOnlyKeys(Errors.NONE);
        return response;
    }

    private RawKafka kafka(int id) throws IOException {
        if (!kafka.containsKey(id)) {
            call(() -> id, "metadata", "{topics:[]}"); // waits until this broker knows the token
            RawKafka client = new RawKafka(brokers.address(id));
            kafka.put(id, client);
            client.call(new SaslHandshakeRequest.Builder(new SaslHandshakeRequestData().setMechanism("PLAIN")).build());
            AbstractRequest login = new SaslAuthenticateRequest.Builder(
                            new SaslAuthenticateRequestData().setAuthBytes(("\0admin\0" + secret).getBytes(UTF_8)))
                    .build();
            succeeded(login, client.call(login));
        }
        return kafka.get(id);
    }

    IntSupplier coordinatorOf(String groupId) {
        return coordinator("group", groupId);
    }

    IntSupplier coordinator(String keyType, String key) {
        return () -> call("findCoordinator", "{keyType:'" + keyType + "',key:'" + key + "'}")
                .get("brokerId")
                .asInt();
    }

    /** Of partition 0. */
    IntSupplier leaderOf(String topic) {
        return () -> {
            int leader = call("metadata", "{topics:['" + topic + "']}")
                    .at("/topics/0/partitions/0/leader")
                    .asInt();
            assertThat(leader).as("the leader of %s", topic).isPositive();
            return leader;
        };
    }

    @Override
    public void close() throws IOException {
        for (RawClient client : json.values()) {
            client.close();
        }
        for (RawKafka client : kafka.values()) {
            client.close();
        }
    }
}
