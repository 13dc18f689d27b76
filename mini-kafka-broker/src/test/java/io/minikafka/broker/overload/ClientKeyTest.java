package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

final class ClientKeyTest {
    private static ClientKey of(String address) {
        return ClientKey.of(new InetSocketAddress(address, 1));
    }

    @Test
    void eachIpv4AddressIsAClientAndItsOwnSite() {
        assertThat(of("192.0.2.1")).isEqualTo(ClientKey.of("192.0.2.1")).isNotEqualTo(of("192.0.2.2"));
        assertThat(of("192.0.2.1").site()).isEqualTo(of("192.0.2.1"));
        assertThat(of("::ffff:192.0.2.1")).isEqualTo(of("192.0.2.1"));
    }

    @Test
    void allAddressesOfAnIpv6NetworkAreOneClient() {
        assertThat(of("2001:db8:0:1::1"))
                .isEqualTo(of("2001:db8:0:1:ffff::2%3"))
                .hasSameHashCodeAs(of("2001:db8:0:1:ffff::2"))
                .isNotEqualTo(of("2001:db8:0:2::1"));
    }

    @Test
    void allNetworksOfASiteHaveOneKeyThatNoNetworkHas() {
        assertThat(of("2001:db8:0:1::1").site())
                .isEqualTo(of("2001:db8:0:ffff::1").site())
                .isNotEqualTo(of("2001:db8:1:1::1").site())
                .isNotEqualTo(of("2001:db8::"));
    }

    @Test
    void theHostIsTheWholeAddressWithoutItsInterface() {
        assertThat(ClientKey.hostOf(new InetSocketAddress("fe80::1%3", 1))).isEqualTo("fe80:0:0:0:0:0:0:1");
    }
}
