package io.minikafka.broker.request;

import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line for each request and each response of all protocols, at the level TRACE. Ask {@link #isOn} first. Any thread may call it. */
public final class RequestLog {
    private static final Logger LOG = LoggerFactory.getLogger("io.minikafka.requests");

    private RequestLog() {}

    public static boolean isOn() {
        return LOG.isTraceEnabled();
    }

    /** The text must have no secrets, so pass a message through {@link RedactedJson}. */
    public static void request(Channel channel, String text) {
        LOG.trace("{} -> {}", channel.remoteAddress(), text);
    }

    public static void response(Channel channel, String text) {
        LOG.trace("{} <- {}", channel.remoteAddress(), text);
    }
}
