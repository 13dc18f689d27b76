package io.minikafka.broker.schema;

import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/** The names of subjects, and their permissions. {@code X-key} and {@code X-value} count as the topic X, any other as a topic of its name. */
final class Subjects {
    private static final int MAX_NAME_BYTES = 512;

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

    private static String topicOf(String subject) {
        boolean hasEnding = subject.endsWith("-key") || subject.endsWith("-value");
        return hasEnding ? subject.substring(0, subject.lastIndexOf('-')) : subject;
    }

    /** Every user may read a subject that belongs to no topic, since the schemas of all topics import those. */
    static boolean mayRead(Access access, String subject) {
        String topic = topicOf(subject);
        return topic.equals(subject) || access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    static void requireRead(Access access, String subject) {
        checkName(subject);
        if (!mayRead(access, subject)) {
            throw access.refusal(AclOperation.DESCRIBE, ResourceType.TOPIC, topicOf(subject));
        }
    }

    /** Refuses a request for an id. The audit log learns the topic; the client does not. */
    static BrokerException refusalOfId(Access access, String subject, String id) {
        return BrokerException.ofElement(
                access.refusal(AclOperation.DESCRIBE, ResourceType.TOPIC, topicOf(subject))
                        .code(),
                access.principal() + " has no permission to describe a topic whose subject has the schema with " + id);
    }

    static boolean may(Access access, AclOperation operation, String subject) {
        return access.allows(operation, ResourceType.TOPIC, topicOf(subject));
    }

    static void require(Access access, AclOperation operation, String subject) {
        checkName(subject);
        access.require(operation, ResourceType.TOPIC, topicOf(subject));
    }
}
