package io.minikafka.broker.group.model;

/** The offset of a group in one partition: a committed offset, or the start offset of a share group. */
public record GroupOffset(long offset, String metadata, OffsetOrigin origin) {}
