package io.minikafka.broker.metadata;

import io.minikafka.common.mirror.MirrorState;
import java.util.Map;
import java.util.Optional;

/** Mirrors and their topics for tests of the metadata. */
public final class TestMirrors {
    public static final String PASSWORD = "open-sesame";
    public static final Map<String, String> LOGIN = Map.of("sasl.jaas.config", PASSWORD);
    public static final long FIRST_PRODUCER_ID = 1L << 45;

    private TestMirrors() {}

    /** A mirror that is paused, so that no broker tries to reach its source. */
    public static MirrorImage mirror(String name, Map<String, String> config, long createdMs) {
        return new MirrorImage(
                name,
                "127.0.0.1:1",
                config,
                "source",
                "",
                -1,
                0,
                "",
                false,
                MirrorState.PAUSED,
                false,
                false,
                false,
                createdMs,
                createdMs,
                MirrorHistory.EMPTY);
    }

    public static MetadataCommand createMirror(String name) {
        return new MirrorCommand.Create(mirror(name, LOGIN, 1), FIRST_PRODUCER_ID);
    }

    public static MetadataCommand createTopic(String mirror, String name, int partitions) {
        return new MetadataCommand.CreateTopic(new TopicImage(name, name + "-id", partitions, 1, Map.of(), 0)
                .withMirror(Optional.of(new TopicMirror(mirror, "theirs", true, Map.of()))));
    }
}
