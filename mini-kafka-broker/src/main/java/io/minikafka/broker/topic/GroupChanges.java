package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataCommand.AlterGroupConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.topic.TopicChanges.Mode;
import io.minikafka.broker.topic.config.BrokerSettings;
import io.minikafka.broker.topic.config.GroupConfigKeys;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Alters the configs of groups. Threads: any. */
public final class GroupChanges {
    private final MetadataStore metadata;
    private final BrokerSettings broker;
    private final GroupSettings settings;
    private final Function<String, CompletableFuture<Set<String>>> topicsOfQueue;

    /** @param topicsOfQueue asks the coordinator for the topics that a share group has begun to read */
    public GroupChanges(
            MetadataStore metadata,
            BrokerSettings broker,
            Function<String, CompletableFuture<Set<String>>> topicsOfQueue) {
        this.topicsOfQueue = topicsOfQueue;
        this.metadata = metadata;
        this.broker = broker;
        this.settings = new GroupSettings(metadata, broker);
    }

    /**
     * Checks a change of configs, and returns its command. Throws, or fails with, a {@link
     * BrokerException}: INVALID_CONFIG for a wrong name or value, POLICY_VIOLATION at a bound, TOPIC_AUTHORIZATION_FAILED if the client
     * may not write to the dead-letter topic that it names, or may read that topic but not one of the queue.
     */
    private CompletableFuture<AlterGroupConfigs> checked(
            Access access, String group, Map<String, String> set, Set<String> unset) {
        access.require(AclOperation.ALTER_CONFIGS, ResourceType.GROUP, group);
        AlterGroupConfigs command = new AlterGroupConfigs(group, set, unset);
        check(command, metadata.image());
        command.deadLetterTopic().ifPresent(topic -> access.require(AclOperation.WRITE, ResourceType.TOPIC, topic));
        List<TopicImage> hidden = hiddenFromReaderOfDeadLetters(access, command, metadata.image());
        if (hidden.isEmpty()) {
            return CompletableFuture.completedFuture(withUser(access, command));
        }
        return topicsOfQueue.apply(group).thenApply(begun -> {
            for (TopicImage topic : hidden) {
                if (begun.contains(topic.name())
                        || QueueTopics.consumedBy(topic).contains(group)) {
                    throw exposure(access, group, topic.name());
                }
            }
            return withUser(access, command);
        });
    }

    /** The changes of one request. */
    public Request by(Access access, Mode mode) {
        return new Request(access, mode);
    }

    /** A change that has passed the checks. Only {@link Request#prepare} makes one. */
    public static final class Permitted {
        private final AlterGroupConfigs command;

        private Permitted(AlterGroupConfigs command) {
            this.command = command;
        }
    }

    /** Checks the changes of one client, and then applies many together. */
    public final class Request {
        private final Access access;
        private final Mode mode;

        private Request(Access access, Mode mode) {
            this.access = access;
            this.mode = mode;
        }

        /** Throws, or fails with, a {@link BrokerException} if the change is invalid or forbidden. */
        public CompletableFuture<Permitted> prepare(String group, Map<String, String> set, Set<String> unset) {
            return checked(access, group, set, unset).thenApply(Permitted::new);
        }

        /** How many changes {@link #apply} takes. */
        public int mostTogether() {
            return mode == Mode.VALIDATE ? 1 : metadata.mostTogether();
        }

        /** Each change succeeds or fails by itself, and applies on this broker when its future completes. */
        public List<CompletableFuture<MetadataImage>> apply(List<Permitted> changes) {
            List<AlterGroupConfigs> commands =
                    changes.stream().map(change -> change.command).toList();
            return mode == Mode.VALIDATE
                    ? commands.stream()
                            .map(command -> metadata.check(image -> command))
                            .toList()
                    : metadata.submitTogether(commands);
        }
    }

    /**
     * Sets and unsets configs for the broker itself. It overwrites no config that differs from the {@code expected} ones. The
     * {@link GroupConfigs#DEAD_LETTER_USER} counts as a config.
     */
    public CompletableFuture<?> alterIfUnchanged(
            String group, Map<String, String> expected, Map<String, String> set, Set<String> unset) {
        Map<String, String> otherSet = new TreeMap<>(set);
        Set<String> otherUnset = new TreeSet<>(unset);
        Optional.ofNullable(otherSet.remove(GroupConfigs.DEAD_LETTER_USER)).ifPresent(user -> checkUser(group, user));
        otherUnset.remove(GroupConfigs.DEAD_LETTER_USER);
        check(new AlterGroupConfigs(group, otherSet, otherUnset), metadata.image());
        return metadata.submit(new AlterGroupConfigs(group, set, unset, Optional.of(expected)));
    }

    private static void checkUser(String group, String user) {
        requireShort(group, GroupConfigs.DEAD_LETTER_USER, user);
        if (Access.of(user, Authorizer.OFF).isEmpty()) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_CONFIG,
                    "group " + group + ": " + GroupConfigs.DEAD_LETTER_USER + " is " + user
                            + "; allowed: a host and a principal, separated by a space");
        }
    }

    /** The group may begin to read other topics later. So the user is stored, and is checked again before each dead letter. */
    static AlterGroupConfigs withUser(Access access, AlterGroupConfigs command) {
        if (!decidesDeadLetters(command) || command.unset().contains(GroupConfigs.DEAD_LETTER_TOPIC)) {
            return command;
        }
        Map<String, String> set = new TreeMap<>(command.set());
        Set<String> unset = new TreeSet<>(command.unset());
        if (access.isUnrestricted()) {
            unset.add(GroupConfigs.DEAD_LETTER_USER);
        } else {
            checkUser(command.group(), access.user());
            set.put(GroupConfigs.DEAD_LETTER_USER, access.user());
        }
        return new AlterGroupConfigs(command.group(), set, unset);
    }

    private static boolean decidesDeadLetters(AlterGroupConfigs command) {
        return command.deadLetterTopic().isPresent() || changes(command, GroupConfigKeys.COPY_RECORD);
    }

    private static boolean changes(AlterGroupConfigs command, Key<?> key) {
        return command.set().containsKey(key.name()) || command.unset().contains(key.name());
    }

    /** If the change lets the user read the group's dead records, these are the topics that must not be their source. */
    private List<TopicImage> hiddenFromReaderOfDeadLetters(
            Access access, AlterGroupConfigs command, MetadataImage image) {
        if (!decidesDeadLetters(command)) {
            return List.of();
        }
        Settings after = settings.parse(command.applyTo(image.groupConfigs().of(command.group())));
        String deadLetters = after.get(GroupConfigKeys.DEAD_LETTER_TOPIC);
        if (deadLetters.isEmpty() || !after.get(GroupConfigKeys.COPY_RECORD)) {
            return List.of();
        }
        Predicate<String> isExposed = access.exposedIn(deadLetters);
        return image.topics().values().stream()
                .filter(topic -> isExposed.test(topic.name()))
                .toList();
    }

    /** Names the topic only to a user who may know that it exists. */
    private static BrokerException exposure(Access access, String group, String topic) {
        if (access.allows(AclOperation.READ, ResourceType.TOPIC, topic)) {
            return BrokerException.ofElement(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    access.principal() + " may read topic " + topic
                            + " only through a group of users, and could still read"
                            + " its dead letters after leaving that group; let only that group read the dead-letter topic,"
                            + " or let an administrator do this");
        }
        BrokerException refusal = access.refusal(AclOperation.READ, ResourceType.TOPIC, topic);
        return access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)
                ? refusal
                : BrokerException.ofElement(
                        refusal.code(),
                        access.principal() + " may not read all topics of group " + group
                                + ", and could read their records in its dead-letter topic");
    }

    private static void requireShort(String group, String name, String value) {
        int bytes = value.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > GroupConfigKeys.maxValueBytes(name)) {
            throw BrokerException.ofElement(
                    ErrorCode.POLICY_VIOLATION,
                    "group " + group + ": " + name + " has " + bytes + " bytes; allowed: "
                            + GroupConfigKeys.maxValueBytes(name));
        }
    }

    private void check(AlterGroupConfigs command, MetadataImage image) {
        GroupConfigs.checkId(command.group());
        command.set().forEach((name, value) -> requireShort(command.group(), name, value));
        try {
            Map<String, String> unset = command.unset().stream().collect(Collectors.toMap(name -> name, name -> ""));
            for (String problem : Settings.unknown(GroupConfigKeys.ALL, unset).values()) {
                throw new ConfigException(problem);
            }
            for (String name : unset.keySet()) {
                if (command.set().containsKey(name)) {
                    throw new ConfigException(name + " is both set and unset; allowed: one of them");
                }
            }
            Map<String, String> all = command.applyTo(image.groupConfigs().of(command.group()));
            Settings parsed = settings.parse(all);
            int steps = parsed.get(GroupConfigKeys.BACKOFF_MS).size();
            if (steps > GroupConfigKeys.MAX_BACKOFF_STEPS) {
                throw new ConfigException(GroupConfigKeys.BACKOFF_MS.name() + " has " + steps + " steps; allowed: "
                        + GroupConfigKeys.MAX_BACKOFF_STEPS);
            }
            checkSession(command, parsed, GroupConfigKeys.SHARE_SESSION_MS, GroupConfigKeys.SHARE_HEARTBEAT_MS);
            checkSession(command, parsed, GroupConfigKeys.CONSUMER_SESSION_MS, GroupConfigKeys.CONSUMER_HEARTBEAT_MS);
            checkSession(command, parsed, GroupConfigKeys.STREAMS_SESSION_MS, GroupConfigKeys.STREAMS_HEARTBEAT_MS);
        } catch (ConfigException e) {
            throw e.refusal("group " + command.group());
        }
    }

    /** Checks only what is set now: the broker's settings may have changed since the rest was. */
    private void checkSession(
            AlterGroupConfigs command, Settings parsed, Key<Integer> session, Key<Integer> heartbeat) {
        int sessionMs = parsed.get(session);
        int minMs = brokerNumber("group.min.session.timeout.ms");
        int maxMs = brokerNumber("group.max.session.timeout.ms");
        if (command.set().containsKey(session.name()) && (sessionMs < minMs || sessionMs > maxMs)) {
            throw new ConfigException(session.name() + " is " + sessionMs + "; allowed: " + minMs + " to " + maxMs
                    + ", the broker's group.min.session.timeout.ms and group.max.session.timeout.ms");
        }
        if (command.set().containsKey(heartbeat.name()) && parsed.get(heartbeat) >= sessionMs) {
            throw new ConfigException(heartbeat.name() + " is " + parsed.get(heartbeat) + "; allowed: less than "
                    + session.name() + ", which is " + sessionMs);
        }
    }

    private int brokerNumber(String name) {
        return Integer.parseInt(broker.valueOf(broker.key(name).orElseThrow()).trim());
    }
}
