package io.minikafka.common.error;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A fact about a failure that a program may act on. Its message is for people, and may be reworded. */
public enum ErrorDetail {
    /** Who lacks the permission, such as {@code User:ann}. */
    PRINCIPAL("principal"),
    /** The parameter of the request that skips the check which could not be made, such as {@code force}. */
    SKIPPED_BY("skippedBy"),
    /** What has no room left, such as {@code bucket}. */
    FULL("full"),
    /** The operation that is not permitted, such as {@code READ}. */
    OPERATION("operation"),
    /** The type of the resource on which it is not permitted, such as {@code TOPIC}. */
    RESOURCE_TYPE("resourceType"),
    /** The name of that resource. */
    RESOURCE("resource"),
    /** The group of users whose deny ACL forbids it, so that no ACL for the user helps. */
    DENYING_GROUP("denyingGroup"),
    /** The topic that the client wanted to write to. */
    TOPIC("topic"),
    /** The queue that needs the group. */
    QUEUE("queue"),
    /** The setting that is wrong or that causes the refusal, such as {@code max.message.bytes}. */
    SETTING("setting"),
    /** The SASL mechanisms that the broker accepts, separated by commas. */
    MECHANISMS("mechanisms"),
    /** What a login has failed at: {@code token}, the {@code keys} of the identity provider, the client's request to that {@code provider}, or {@code other}. */
    LOGIN("login"),
    /** The place of the mistake in {@code where}, from 1. */
    COLUMN("column");

    private final String field;

    ErrorDetail(String field) {
        this.field = field;
    }

    /** Its value in this failure, or in the nearest failure that has caused it. */
    public Optional<String> of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(BrokerException.class::isInstance)
                .map(cause -> ((BrokerException) cause).details().get(this))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The name in the {@code data} of a JSON-RPC error. */
    public String field() {
        return field;
    }
}
