package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

final class AdvertisedAddressTest {
    private static final InetSocketAddress LOCAL = new InetSocketAddress("127.0.0.2", 9092);

    @Test
    void clientsGetWhatIsSetAndElseTheAddressThatTheyReached() {
        assertThat(told(new AdvertisedAddress("", 0))).isEqualTo("127.0.0.2:9092");
        assertThat(told(new AdvertisedAddress("broker.example", 0))).isEqualTo("broker.example:9092");
        assertThat(told(new AdvertisedAddress("", 19092))).isEqualTo("127.0.0.2:19092");
        assertThat(told(new AdvertisedAddress("broker.example", 19092))).isEqualTo("broker.example:19092");
    }

    private static String told(AdvertisedAddress advertised) {
        InetSocketAddress address = advertised.reachedAt(LOCAL);
        return address.getHostString() + ":" + address.getPort();
    }
}
