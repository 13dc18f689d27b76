package io.minikafka.broker.http.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.http.HttpRefusal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StreamLimiterTest {
    private final StreamLimiter limiter = new StreamLimiter(4);
    private final List<String> ended = new ArrayList<>();

    private StreamLimiter.Permit begin(String host, String stream) {
        return begin(host, host, stream);
    }

    private StreamLimiter.Permit begin(String host, String client, String stream) {
        StreamLimiter.Permit permit = limiter.acquire(host, client);
        permit.started(() -> ended.add(stream));
        return permit;
    }

    @Test
    void whoHasAllPermitsLosesSomeToOthers() {
        begin("a", "first");
        begin("a", "second");
        begin("a", "third");
        begin("a", "fourth");

        begin("b", "of another");
        begin("b", "of another, too");

        assertThat(ended).containsExactly("first", "second");
        assertThatThrownBy(() -> limiter.acquire("b", "b")).hasMessageContaining("4 streams already");
        assertThatThrownBy(() -> limiter.acquire("a", "a")).isInstanceOf(HttpRefusal.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allAddressesOfAnIpv6NetworkCountAsOneClient(boolean isForwarded) {
        for (int i = 0; i < 4; i++) {
            String client = "2001:db8:0:1:0:0:0:" + i;
            begin(isForwarded ? "broker" : client, client, "stream " + i);
        }

        String other = "2001:db8:0:2:0:0:0:1";
        begin(isForwarded ? "broker" : other, other, "of another");

        assertThat(ended).containsExactly("stream 0");
    }

    @Test
    void aPermitIsFreeWhenItsStreamHasEnded() {
        StreamLimiter.Permit first = begin("a", "first");
        for (int i = 0; i < 3; i++) {
            begin("a", "other");
        }

        first.release();
        begin("a", "next");

        assertThat(ended).isEmpty();
    }

    @Test
    void theClientsOfAnotherBrokerTakePermitsFromEachOther() {
        for (int i = 0; i < 4; i++) {
            begin("broker", "a", "of a " + i);
        }

        begin("broker", "b", "of b");

        assertThat(ended).containsExactly("of a 0");
        assertThatThrownBy(() -> limiter.acquire("broker", "a")).isInstanceOf(HttpRefusal.class);
    }
}
