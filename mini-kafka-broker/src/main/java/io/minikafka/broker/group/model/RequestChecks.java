package io.minikafka.broker.group.model;

import io.minikafka.broker.group.assignor.Assignor;
import io.minikafka.broker.group.assignor.Assignors;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.Optional;

/** Checks the values of a request, whoever sends it. */
public final class RequestChecks {
    /** Ids are kept in memory and written with each change of their group. */
    public static final int MAX_ID_CHARS = 1000;

    public static final int MAX_TOPICS = 10_000;
    private static final int MAX_LINE_CHARS = 500;
    private static final int MAX_TOPIC_CHARS = 249;

    private RequestChecks() {}

    /** The empty id passes: consumers that assign partitions to themselves may commit under it. */
    public static void groupId(String groupId) {
        if ((groupId.isBlank() && !groupId.isEmpty()) || isBadId(groupId)) {
            throw new BrokerException(
                    ErrorCode.INVALID_GROUP_ID,
                    "group id " + shown(groupId) + "; allowed: at most " + MAX_ID_CHARS
                            + " characters, not all blank and no control characters");
        }
    }

    /** Whether the client may be a member of this group. */
    public static void membership(Access access, String groupId) {
        access.require(AclOperation.READ, ResourceType.GROUP, groupId);
        named(groupId);
        if (groupId.length() <= MAX_ID_CHARS) {
            access.actsIn(groupId);
        }
    }

    /** A member must not join on a connection that is closed already. */
    public static void connected(MemberConnection from, String groupId) {
        if (!from.isOpen()) {
            throw new BrokerException(
                    ErrorCode.NETWORK_EXCEPTION,
                    "the connection was closed before its member could join group " + groupId);
        }
    }

    public static void named(String groupId) {
        if (groupId.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_GROUP_ID, "the group id is empty; allowed for a group with members: a name");
        }
    }

    public static void heartbeat(MemberHeartbeat heartbeat, GroupConfig config) {
        identity(heartbeat.member());
        if (heartbeat.memberEpoch() < 0) {
            return; // a leaving member need not say more
        }
        MemberHeartbeat.Subscription subscription = heartbeat.subscription();
        subscription.sessionTimeoutMs().ifPresent(timeoutMs -> sessionTimeout(timeoutMs, config));
        subscription.assignor().filter(name -> !name.isEmpty()).ifPresent(RequestChecks::assignor);
        subscription.topics().ifPresent(RequestChecks::topics);
    }

    public static void join(JoinGroup request, GroupConfig config) {
        identity(request.member().identity());
        sessionTimeout(request.member().sessionTimeoutMs(), config);
    }

    public static void identity(MemberIdentity identity) {
        id("memberId", identity.memberId());
        id("clientId", identity.clientId());
        identity.instanceId().ifPresent(RequestChecks::instanceId);
    }

    private static void sessionTimeout(int timeoutMs, GroupConfig config) {
        if (timeoutMs < config.minSessionTimeoutMs() || timeoutMs > config.maxSessionTimeoutMs()) {
            throw new BrokerException(
                    ErrorCode.INVALID_SESSION_TIMEOUT,
                    "sessionTimeoutMs is " + timeoutMs + "; allowed: " + config.minSessionTimeoutMs() + " to "
                            + config.maxSessionTimeoutMs());
        }
    }

    private static void instanceId(String instanceId) {
        id("instanceId", instanceId);
        if (instanceId.isBlank()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS, "instanceId is blank; allowed: a name, or null for a member without");
        }
    }

    private static void assignor(String name) {
        Optional<Assignor> known = Assignors.of(name);
        if (known.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.UNSUPPORTED_ASSIGNOR,
                    "assignor " + shown(name) + "; allowed: " + String.join(", ", Assignors.names()));
        }
    }

    public static void topics(List<String> topics) {
        if (topics.size() > MAX_TOPICS) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "subscribedTopics has " + topics.size() + " elements; allowed: at most " + MAX_TOPICS);
        }
        for (String topic : topics) {
            if (topic.isEmpty() || topic.length() > MAX_TOPIC_CHARS || hasControl(topic)) {
                throw new BrokerException(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "subscribedTopics names " + oneLine(shown(topic)) + "; allowed: 1 to " + MAX_TOPIC_CHARS
                                + " characters, no control characters");
            }
        }
    }

    public static void id(String field, String value) {
        if (isBadId(value)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    field + " is " + shown(value) + "; allowed: at most " + MAX_ID_CHARS
                            + " characters, no control characters");
        }
    }

    /** Text of a client for people: on one line, and not too long. */
    public static String oneLine(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .limit(MAX_LINE_CHARS)
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .forEach(line::appendCodePoint);
        if (text.codePointCount(0, text.length()) > MAX_LINE_CHARS) {
            line.append('…');
        }
        return line.toString().strip();
    }

    private static boolean isBadId(String value) {
        return value.length() > MAX_ID_CHARS || hasControl(value);
    }

    /** A stream would take several times as long, and there may be thousands of topics. */
    private static boolean hasControl(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (Character.isISOControl(value.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static String shown(String value) {
        return "\"" + Phrases.shortened(value, 80) + "\" (" + value.length() + " characters)";
    }
}
