package io.minikafka.broker.config;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.netty.util.internal.PlatformDependent;
import java.util.Optional;

/** Finds a limit for batches that promises more than the broker's memory can hold. */
public final class MessageSizeCheck {
    private static final String OF_TOPIC = "max.message.bytes";

    /** The buffer of a request is copied while it grows, and other requests and responses need memory beside it. */
    private static final int MEMORY_PER_BYTE = 4;

    private MessageSizeCheck() {}

    /** A line for the log about the largest limit of the broker and its topics, if that is too large. */
    public static Optional<String> warning(BrokerConfig config, MetadataImage image, TopicDefaults defaults) {
        String setting = "message.max.bytes";
        long largest = bytes(defaults.with(image.brokerConfigs()).get(OF_TOPIC));
        for (TopicImage topic : image.topics().values()) {
            long own = topic.isInternal() ? 0 : bytes(topic.configs().getOrDefault(OF_TOPIC, "0"));
            if (own > largest) {
                setting = OF_TOPIC + " of topic " + topic.name();
                largest = own;
            }
        }
        long allowed = Math.min(largest, config.network().maxRequestBytes());
        long held = Math.min(HeapBudgets.ONE_BATCH.bytes(), PlatformDependent.maxDirectMemory() / MEMORY_PER_BYTE);
        if (allowed <= held) {
            return Optional.empty();
        }
        long advisedMiB = (allowed * (MEMORY_PER_BYTE + 1)) >> 20; // Java cannot use all of -Xmx
        return Optional.of(setting + " and socket.request.max.bytes allow batches of " + allowed
                + " bytes, but the broker's memory is enough for " + held
                + ". A client that sends a larger batch may lose its connection. Lower the limit, or give Java a heap (-Xmx)"
                + " and direct memory of " + advisedMiB + " MiB");
    }

    private static long bytes(String number) {
        return Long.parseLong(number.strip());
    }
}
