package io.minikafka.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.epoll.EpollServerSocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class TransportTest {
    /** Without its library, everything would work, but more slowly. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs epoll")
    @DisabledIfSystemProperty(
            named = "io.netty.transport.noNative",
            matches = "true",
            disabledReason = "it needs epoll")
    void linuxHasEpoll() {
        assertThat(Transport.BEST.listener()).isEqualTo(EpollServerSocketChannel.class);
    }
}
