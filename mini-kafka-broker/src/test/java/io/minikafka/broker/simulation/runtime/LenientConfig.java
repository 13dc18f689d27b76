package io.minikafka.broker.simulation.runtime;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;

/** Ignores the options of real sockets, about which Netty would warn. */
final class LenientConfig extends DefaultChannelConfig {
    LenientConfig(Channel channel) {
        super(channel);
    }

    @Override
    public <T> boolean setOption(ChannelOption<T> option, T value) {
        super.setOption(option, value);
        return true;
    }
}
