package io.minikafka.broker.feature.schema;

import static io.minikafka.common.acl.AclOperation.DESCRIBE;
import static io.minikafka.common.acl.AclOperation.WRITE;
import static io.minikafka.common.acl.ResourceType.TOPIC;

import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names of subjects, and their permissions. The <i>owner</i> of {@code X-key}, {@code X-value} and {@code X-RECORD} is the topic X,
 * where RECORD is a record name of the schema. Any other subject is shared, and is its own owner.
 * A subject whose versions have different owners needs the permissions of all.
 */
final class Subjects {
    static final int MAX_NAME_BYTES = 512;

    /** The longest name of a topic that a hyphen follows. Release 8d47a080 stored a context as a part of the name. */
    private static final Pattern TOPIC_AND_RECORD = Pattern.compile("(?s)(?::\\.[^:]*:)?([a-zA-Z0-9._-]{1,249})-.*");

    private Subjects() {}

    static void checkName(String subject) {
        long bytes = StoredSchema.utf8Bytes(subject);
        if (bytes == 0 || bytes > MAX_NAME_BYTES || subject.chars().anyMatch(Character::isISOControl)) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_SUBJECT,
                    "the name of the subject has " + bytes + " bytes; allowed: 1 to " + MAX_NAME_BYTES
                            + ", without control characters");
        }
    }

    private static boolean isKeyOrValue(String subject) {
        return subject.endsWith("-key") || subject.endsWith("-value");
    }

    /** The owner that the name alone suggests. */
    private static String likelyOwner(String subject) {
        if (isKeyOrValue(subject)) {
            return subject.substring(0, subject.lastIndexOf('-'));
        }
        return subject.endsWith(".proto") ? subject : topicIn(subject).orElse(subject);
    }

    private static Optional<String> topicIn(String subject) {
        return Optional.of(TOPIC_AND_RECORD.matcher(subject))
                .filter(Matcher::matches)
                .map(parts -> parts.group(1));
    }

    private static String ownerOf(String subject, SchemaHint hint) {
        return isKeyOrValue(subject)
                ? likelyOwner(subject)
                : hint.beforeRecordName(subject)
                        .flatMap(start -> topicIn(start + "-"))
                        .orElse(subject);
    }

    /** Empty if the owner depends on the schemas of the subject, and it has none. */
    private static List<String> knownOwners(SchemaState state, String subject) {
        if (isKeyOrValue(subject) || !subject.contains("-")) {
            return List.of(likelyOwner(subject));
        }
        return state.versions(subject).stream()
                .map(version -> ownerOf(subject, state.hint(version.id())))
                .distinct()
                .toList();
    }

    private static List<String> owners(SchemaState state, String subject) {
        List<String> known = knownOwners(state, subject);
        return known.isEmpty() ? List.of(likelyOwner(subject)) : known;
    }

    static boolean isShared(SchemaState state, String subject) {
        return owners(state, subject).equals(List.of(subject));
    }

    /**
     * Every user may read a shared subject, since the schemas of all topics refer to those. An ACL that matches the whole name of {@code
     * X-RECORD} allows it too, unless one for the topic forbids it.
     */
    private static boolean mayRead(Access access, String subject, String owner) {
        return owner.equals(subject)
                || access.allows(DESCRIBE, TOPIC, owner)
                || (hasOwnAcl(access, DESCRIBE, subject)
                        && access.allows(DESCRIBE, TOPIC, subject)
                        && !access.hasAcl(DESCRIBE, TOPIC, owner));
    }

    private static Optional<String> refusingRead(Access access, String subject, List<String> owners) {
        return owners.stream().filter(owner -> !mayRead(access, subject, owner)).findFirst();
    }

    /** What {@link #mayRead(Map, Access, String)} needs to decide outside the registry as the registry does. */
    static Map<String, List<String>> topicsByRecordName(SchemaState state, Stream<String> subjects) {
        Map<String, List<String>> topics = new HashMap<>();
        subjects.distinct().filter(subject -> !isKeyOrValue(subject)).forEach(subject -> {
            List<String> owners = knownOwners(state, subject).stream()
                    .filter(owner -> !owner.equals(subject))
                    .toList();
            if (!owners.isEmpty()) {
                topics.put(subject, owners);
            }
        });
        return topics;
    }

    private static List<String> knownOwners(Map<String, List<String>> topics, String subject) {
        return isKeyOrValue(subject) ? List.of(likelyOwner(subject)) : topics.getOrDefault(subject, List.of());
    }

    /** @param topics what the registry has answered with {@link #topicsByRecordName} */
    static boolean mayRead(Map<String, List<String>> topics, Access access, String subject) {
        return refusingRead(access, subject, knownOwners(topics, subject)).isEmpty();
    }

    static boolean mayRead(SchemaState state, Access access, String subject) {
        return refusingRead(access, subject, knownOwners(state, subject)).isEmpty();
    }

    /** Refuses a read if the subject's name alone shows that it is forbidden. This needs no answer of the registry. */
    static void requireReadByName(Access access, String subject) {
        requireRead(Map.of(), access, subject);
    }

    static void requireRead(Map<String, List<String>> topics, Access access, String subject) {
        requireRead(access, subject, knownOwners(topics, subject));
    }

    static void requireRead(SchemaState state, Access access, String subject) {
        requireRead(access, subject, knownOwners(state, subject));
    }

    private static void requireRead(Access access, String subject, List<String> owners) {
        checkName(subject);
        Optional<String> refusing = refusingRead(access, subject, owners);
        if (refusing.isPresent()) {
            throw access.refusal(DESCRIBE, TOPIC, refusing.get());
        }
    }

    /**
     * A registration reveals whether the subject has a schema. So the client needs the permission to read the subject, or a WRITE
     * ACL that matches its whole name.
     */
    static void requireMayOffer(SchemaState state, Access access, String subject) {
        checkName(subject);
        if (!hasOwnAcl(access, WRITE, subject) || !access.allows(WRITE, TOPIC, subject)) {
            requireRead(state, access, subject);
        }
    }

    /** Refuses a request for an id. The audit log learns the topic; the client does not. */
    static BrokerException refusalOfId(Access access, String subject, String id) {
        return BrokerException.ofElement(
                access.refusal(DESCRIBE, TOPIC, likelyOwner(subject)).code(),
                access.principal() + " has no permission to describe a topic whose subject has the schema with " + id);
    }

    /** An ACL that matches the whole name of {@code X-RECORD} decides about its changes, as it did in release 8d47a080. */
    private static boolean hasOwnAcl(Access access, AclOperation operation, String subject) {
        return !isKeyOrValue(subject) && access.hasAcl(operation, TOPIC, subject);
    }

    private static Stream<String> refusing(
            Access access, AclOperation operation, String subject, Stream<String> owners) {
        return (hasOwnAcl(access, operation, subject) ? Stream.of(subject) : owners)
                .filter(name -> !access.allows(operation, TOPIC, name));
    }

    static boolean may(SchemaState state, Access access, AclOperation operation, String subject) {
        return refusing(access, operation, subject, owners(state, subject).stream())
                .findAny()
                .isEmpty();
    }

    static void require(SchemaState state, Access access, AclOperation operation, String subject) {
        checkName(subject);
        Optional<String> refusing = refusing(access, operation, subject, owners(state, subject).stream())
                .findFirst();
        if (refusing.isPresent()) {
            throw access.refusal(operation, TOPIC, refusing.get());
        }
    }

    /**
     * Refuses a new version that the client may not add. Whoever may write to any topic may add one to a shared subject if it harms
     * nobody, since serializers register such subjects by themselves. That does not apply to a name that a topic may need.
     *
     * @param harm says how the version could break the users of the subject
     */
    static void requireAdd(
            SchemaState state, Access access, String subject, SchemaHint added, Supplier<Optional<String>> harm) {
        String owner = ownerOf(subject, added);
        List<String> before = owner.equals(subject) ? knownOwners(state, subject) : owners(state, subject);
        Stream<String> owners = Stream.concat(before.stream(), Stream.of(owner));
        for (String name : refusing(access, WRITE, subject, owners.distinct()).toList()) {
            boolean isOpen = name.equals(subject) && likelyOwner(subject).equals(subject);
            if (!isOpen || hasOwnAcl(access, WRITE, subject) || !access.allowsAny(WRITE, TOPIC)) {
                throw access.refusal(WRITE, TOPIC, name);
            }
            Optional<String> reason = harm.get();
            if (reason.isPresent()) {
                BrokerException refusal = access.refusal(WRITE, TOPIC, subject);
                throw BrokerException.ofElement(
                        refusal.code(),
                        "subject " + subject + " is shared, and the schema could break its other users (" + reason.get()
                                + "). That needs an ACL with the name of the subject: " + refusal.getMessage());
            }
        }
    }
}
