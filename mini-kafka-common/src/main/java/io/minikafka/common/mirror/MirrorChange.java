package io.minikafka.common.mirror;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** An order to a mirror. Each method returns a copy. */
public final class MirrorChange {
    public enum Action {
        /** Stops copying, and calls off a promotion that still waits. The topics stay read-only. */
        PAUSE,
        /** Copies again, and calls off a promotion that still waits. */
        RESUME,
        /** Makes the topics writable when nothing would stay behind. See {@link MirrorDescription#obstacles}. */
        PROMOTE,
        /** Makes the topics writable as they are, and removes the mirror. */
        DELETE
    }

    public final Action action;
    /** With {@code PROMOTE}: does not wait for the source. */
    public final boolean force;
    /** With {@code RESUME}: replaces the whole source config. It holds secrets. */
    public final Optional<Map<String, String>> sourceConfig;
    /** With {@code RESUME}: the new limit for each broker; 0 for none. */
    public final OptionalLong bytesPerSecond;

    public MirrorChange(Action action) {
        this(action, false, Optional.empty(), OptionalLong.empty());
    }

    private MirrorChange(
            Action action, boolean force, Optional<Map<String, String>> sourceConfig, OptionalLong bytesPerSecond) {
        this.action = Objects.requireNonNull(action, "action");
        this.force = force;
        this.sourceConfig = sourceConfig;
        this.bytesPerSecond = bytesPerSecond;
    }

    public MirrorChange withForce(boolean forced) {
        return new MirrorChange(action, forced, sourceConfig, bytesPerSecond);
    }

    public MirrorChange withSourceConfig(Map<String, String> config) {
        return new MirrorChange(action, force, Optional.of(Map.copyOf(config)), bytesPerSecond);
    }

    public MirrorChange withBytesPerSecond(long limit) {
        return new MirrorChange(action, force, sourceConfig, OptionalLong.of(limit));
    }
}
