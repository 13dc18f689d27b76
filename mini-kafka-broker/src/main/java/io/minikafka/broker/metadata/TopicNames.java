package io.minikafka.broker.metadata;

import io.minikafka.broker.storage.LocalFileSystem;
import io.minikafka.common.InternalTopics;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The names of internal topics, and the rule that names must not collide. */
public final class TopicNames {
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    public static final String TRANSACTION_STATE = "__transaction_state";

    public static final String SCHEMAS = "__schemas";

    /** The id of the registry's topic. A topic of that name with another id is a user's, from a version without a registry. */
    public static final String SCHEMAS_ID = "c2NoZW1hLXJlZ2lzdHJ5AQ";

    private TopicNames() {}

    /** Whether the name is kept for an internal topic. */
    public static boolean isInternal(String name) {
        return InternalTopics.NAMES.contains(name);
    }

    /** Whether the topic with this name and id is the broker's own. */
    public static boolean isInternal(String name, String topicId) {
        return isInternal(name) && (!name.equals(SCHEMAS) || topicId.equals(SCHEMAS_ID));
    }

    /** Whether {@code after} has an internal topic that was not there {@code before}. The broker needs it, however many others there are. */
    static boolean anyInternalIn(MetadataImage after, MetadataImage before) {
        return InternalTopics.NAMES.stream()
                .anyMatch(name ->
                        after.topic(name).isPresent() && before.topic(name).isEmpty());
    }

    /**
     * Refuses an action of a client on an internal topic.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_TOPIC_EXCEPTION} if the topic is internal
     */
    public static void checkNotInternal(String name, String action) {
        if (isInternal(name)) {
            throw invalid("topic " + name + " is internal: no client may " + action + " it");
        }
    }

    /** The same for a topic that exists. */
    public static void checkNotInternal(String name, String topicId, String action) {
        if (isInternal(name, topicId)) {
            checkNotInternal(name, action);
        }
    }

    /** Whether two names differ only in . and _. Kafka refuses such names, because metrics cannot tell them apart. */
    static boolean collide(String name, String other) {
        boolean isAlike = other.length() == name.length();
        for (int i = name.length() - 1; isAlike && i >= 0; i--) { // each new topic is compared with all others
            char one = name.charAt(i);
            isAlike = other.charAt(i) == one || other.charAt(i) == (one == '.' ? '_' : one == '_' ? '.' : one);
        }
        return isAlike && !other.equals(name);
    }

    /**
     * Refuses a new name that differs only in case from another one, if both would lead to the same folders. Other disks take
     * both names, as with Kafka.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_TOPIC_EXCEPTION}
     */
    public static void checkCase(String name, MetadataImage image, BooleanSupplier diskIgnoresCase) {
        Optional<String> other = Stream.concat(InternalTopics.NAMES.stream(), image.topics().keySet().stream())
                .filter(name::equalsIgnoreCase)
                .findFirst();
        if (other.isPresent() && image.topic(name).isEmpty() && diskIgnoresCase.getAsBoolean()) {
            throw invalid("topic name \"" + name + "\" collides with topic " + other.get()
                    + ": the broker's disk ignores case, so names that differ only in case are not allowed");
        }
    }

    /**
     * On Windows, refuses a name whose folders would be devices: {@code aux.x-0} is the device AUX there, but {@code aux-0} is not.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_TOPIC_EXCEPTION}
     */
    public static void checkNoDevice(String name) {
        if (LocalFileSystem.isWindows() && name.matches("(?i)(con|prn|aux|nul|com[0-9]|lpt[0-9])\\..*")) {
            throw invalid("topic name \"" + name + "\" is not allowed on Windows, where a name that begins with \""
                    + name.substring(0, name.indexOf('.') + 1) + "\" stands for a device; use - in place of the dot");
        }
    }

    static BrokerException invalid(String message) {
        return BrokerException.ofElement(ErrorCode.INVALID_TOPIC_EXCEPTION, message);
    }
}
