package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one client may do. Each method that gives or changes data of topics, groups or transactions takes one, so no code can
 * forget the check.
 *
 * <p>Threads: any. It remembers what is allowed with topics until the permissions change; two threads may ask for the same.
 */
public final class Access {
    /** The work of this broker, and of others that have the key of the cluster. Requests get it only by {@link #ofCluster}. */
    public static final Access BROKER = new Access(Acl.USER + "broker", "", Authorizer.OFF);

    /** The most topics that are remembered: clients must not fill the memory. */
    private static final int MAX_TOPICS = 200;

    private static final int MAX_TOPIC_CHARS = 249;

    private static final int MAX_MEMBERSHIPS = 100;

    /** How messages name operations and types. Made once, because one request may be refused thousands of names. */
    private static final Map<Enum<?>, String> TEXTS = Stream.<Enum<?>[]>of(AclOperation.values(), ResourceType.values())
            .flatMap(Arrays::stream)
            .collect(Collectors.toUnmodifiableMap(
                    value -> value,
                    value -> value.name().toLowerCase(Locale.ROOT).replace('_', ' ')));

    private final Identity identity;
    private final String principal;
    private final boolean hasGroups;
    private final String host;
    private final Authorizer authorizer;
    private volatile Decisions known; // null until it is asked for a topic
    private volatile List<String> memberships =
            List.of(); // of two threads that add at once, one does so again with the next heartbeat

    /** @param allowed by topic; each bit stands for the operation with this code. Refusals are not remembered: anybody can cause them */
    private record Decisions(long version, Map<String, Integer> allowed) {}

    /** @param principal such as {@code User:ann} */
    public Access(String principal, String host, Authorizer authorizer) {
        this(new Identity(principal), host, authorizer);
    }

    public Access(Identity identity, String host, Authorizer authorizer) {
        this.identity = identity;
        this.principal = identity.principal();
        this.hasGroups = !identity.groups().isEmpty();
        this.host = host;
        this.authorizer = hasGroups ? authorizer.withGroups(identity.groups()) : authorizer;
    }

    /** Whether this is a broker, which may do everything. */
    public boolean isBroker() {
        return this == BROKER;
    }

    /** Whether the client has shown neither a login nor a certificate. */
    public boolean isAnonymous() {
        return principal.equals(Acl.principal(LoginPolicy.ANONYMOUS));
    }

    /** Whether the client may read and write every topic, whatever ACLs there are. */
    public boolean isUnrestricted() {
        return authorizer.isAdmin(principal);
    }

    /**
     * Says whose access this is, for {@link #of}. With groups, the text has no space. So a release that knows no groups refuses
     * it, and does not take it for the user alone.
     */
    public String user() {
        return hasGroups ? host + "," + identity.toText() : host + " " + principal;
    }

    /** The access of a {@link #user}, or empty if the text names none. */
    public static Optional<Access> of(String user, Authorizer authorizer) {
        String[] parts = user.split(" ", 2);
        if (parts.length == 2) {
            return Optional.of(new Access(parts[1], parts[0], authorizer));
        }
        int comma = user.indexOf(',');
        return comma < 0
                ? Optional.empty()
                : Identity.parse(user.substring(comma + 1))
                        .filter(identity -> !identity.groups().isEmpty())
                        .map(identity -> new Access(identity, user.substring(0, comma), authorizer));
    }

    /** The {@link #user}, for {@link Logins#forwarded} of another broker. */
    public byte[] toBytes() {
        return user().getBytes(StandardCharsets.UTF_8);
    }

    public Identity identity() {
        return identity;
    }

    public String principal() {
        return principal;
    }

    /** The IP address from which the client comes. */
    public String host() {
        return host;
    }

    /** The client acts as a member of this consumer group or queue. */
    public void actsIn(String groupId) {
        List<String> before = memberships;
        if (!isBroker() && before.size() < MAX_MEMBERSHIPS && !before.contains(groupId)) {
            memberships = Stream.concat(before.stream(), Stream.of(groupId)).toList();
        }
    }

    /** The groups of {@link #actsIn}, to tell whom a change of access would disturb. */
    List<String> memberships() {
        return memberships;
    }

    /** Rises when the permissions change: then what was allowed has to be asked again. */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    public long version() {
        return authorizer == Authorizer.OFF ? 0 : authorizer.version();
    }

    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return authorizer == Authorizer.OFF
                || (type == ResourceType.TOPIC
                        ? allowsTopic(operation, name)
                        : authorizer.allows(principal, host, operation, type, name));
    }

    private boolean allowsTopic(AclOperation operation, String name) {
        long version = authorizer.version(); // first: a decision is as new as this at least
        Decisions now = known;
        if (now == null || now.version != version || now.allowed.size() >= MAX_TOPICS) {
            now = new Decisions(version, new ConcurrentHashMap<>());
            known = now;
        }
        int asked = 1 << operation.code;
        if ((now.allowed.getOrDefault(name, 0) & asked) != 0) {
            return true;
        }
        boolean isAllowed = authorizer.allows(principal, host, operation, ResourceType.TOPIC, name)
                && hiddenSource(operation, ResourceType.TOPIC, name).isEmpty();
        if (isAllowed && name.length() <= MAX_TOPIC_CHARS) {
            now.allowed.merge(name, asked, (one, other) -> one | other);
        }
        return isAllowed;
    }

    /** If the ACLs let the client read a dead-letter topic, a source of that topic which they do not let it read. */
    Optional<String> hiddenSource(AclOperation operation, ResourceType type, String name) {
        Predicate<String> isAllowed = topic -> authorizer.allows(principal, host, operation, type, topic);
        return operation == AclOperation.READ && type == ResourceType.TOPIC
                ? authorizer.deadLetterSources(name).stream()
                        .filter(isAllowed.negate())
                        .findFirst()
                        .filter(source -> isAllowed.test(name))
                : Optional.empty();
    }

    /**
     * Tells which topics this user could read only as copies in {@code target}. The broker does not learn when a user leaves a
     * group, so the answer holds for each part of the user's groups.
     */
    public Predicate<String> exposedIn(String target) {
        List<Access> readers = (hasGroups && !isUnrestricted() ? withFewerGroups(target) : Stream.of(this))
                .filter(access -> access.reads(target))
                .toList();
        return topic -> !readers.isEmpty() && (!reads(topic) || readers.stream().anyMatch(one -> !one.reads(topic)));
    }

    /** The user without groups if that is enough to read the topic, or else with one group at a time. */
    private Stream<Access> withFewerGroups(String topic) {
        Access alone = new Access(principal, host, authorizer.withGroups(List.of()));
        return alone.reads(topic)
                ? Stream.of(alone)
                : identity.groups().stream()
                        .map(group -> new Access(new Identity(principal, List.of(group)), host, authorizer));
    }

    private boolean reads(String topic) {
        return allows(AclOperation.READ, ResourceType.TOPIC, topic);
    }

    /** Whether there can be a resource of this type with which the client may do this. */
    public boolean allowsAny(AclOperation operation, ResourceType type) {
        return authorizer.allowsAny(principal, host, operation, type);
    }

    /** Whether an ACL allows or forbids this to the client. */
    public boolean hasAcl(AclOperation operation, ResourceType type, String name) {
        return authorizer.hasAcl(principal, host, operation, type, name);
    }

    public boolean allowsCluster(AclOperation operation) {
        return allows(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /**
     * Refuses what the client may not do.
     *
     * @throws BrokerException with Kafka's code for the type of resource. It says the same whether the resource exists or not.
     */
    public void require(AclOperation operation, ResourceType type, String name) {
        if (!allows(operation, type, name)) {
            throw refusal(operation, type, name);
        }
        if (hasGroups) {
            authorizer.allowed(principal, host, operation, type, name);
        }
    }

    public void requireCluster(AclOperation operation) {
        require(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /**
     * The access to everything, for who may do this with the whole cluster, as other brokers and administrators do.
     *
     * @throws BrokerException {@link ErrorCode#CLUSTER_AUTHORIZATION_FAILED}
     */
    public Access ofCluster(AclOperation operation) {
        requireCluster(operation);
        return BROKER;
    }

    /**
     * Takes those elements out of a request that the client may not use. They fail alone.
     *
     * @param name of the resource to which an element belongs
     */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    public <E> Permitted<E> permitted(
            AclOperation operation, ResourceType type, List<E> elements, Function<E, String> name) {
        return authorizer == Authorizer.OFF
                ? Permitted.all(elements)
                : Permitted.of(elements, element -> require(operation, type, name.apply(element)));
    }

    /** What {@link #require} throws. */
    public BrokerException refusal(AclOperation operation, ResourceType type, String name) {
        authorizer.refused(principal, host, operation, type, name);
        String shown = name.length() <= MAX_TOPIC_CHARS ? name : name.substring(0, MAX_TOPIC_CHARS) + "…";
        Optional<String> group = authorizer.denyingGroup(principal, host, operation, type, name);
        String who = group.map(denying -> "a deny ACL of " + denying + " forbids " + principal + " to ")
                .orElse(principal + " has no permission to ");
        Optional<String> hidden = hiddenSource(operation, type, name);
        String why = hidden.map(source -> " without READ on " + source + ", whose dead letters it has")
                .orElse("");
        BrokerException refusal = BrokerException.ofElement(
                        code(type), who + action(operation, text(type) + " " + shown) + why)
                .with(ErrorDetail.PRINCIPAL, principal)
                .with(ErrorDetail.OPERATION, operation.name())
                .with(ErrorDetail.RESOURCE_TYPE, type.name())
                .with(ErrorDetail.RESOURCE, hidden.orElse(shown));
        group.ifPresent(denying -> refusal.with(ErrorDetail.DENYING_GROUP, denying));
        return refusal;
    }

    private static String action(AclOperation operation, String resource) {
        return switch (operation) {
            case IDEMPOTENT_WRITE -> "write to any topic"; // that would be enough
            case DESCRIBE_CONFIGS, ALTER_CONFIGS -> text(operation) + " of " + resource;
            default -> text(operation) + " " + resource;
        };
    }

    private static String text(Enum<?> value) {
        return TEXTS.get(value);
    }

    private static ErrorCode code(ResourceType type) {
        return switch (type) {
            case TOPIC -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
            case CLUSTER -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        };
    }
}
