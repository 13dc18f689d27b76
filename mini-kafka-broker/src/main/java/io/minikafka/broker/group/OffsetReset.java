package io.minikafka.broker.group;

import java.util.List;

/**
 * An {@code alterOffsets} request whose target offsets have been looked up.
 *
 * @param host the address of the client
 * @param purge whether the group drops its unfinished records, which it may do while it has members
 */
public record OffsetReset(String host, boolean dryRun, boolean purge, List<OffsetMove> moves) {}
