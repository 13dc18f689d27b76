package io.minikafka.common.api;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;

/** The hand-written checks and conditions that specifications name. A check throws INVALID_PARAMS if it fails. */
final class MessageChecks {
    private MessageChecks() {}

    static void hasCommitted(JsonObject in) {
        if (!in.has("committed")) {
            throw in.wrong("committed", "true or false");
        }
    }

    /** The object is required, although all its fields are optional. */
    static void hasClient(JsonObject in) {
        in.object("client");
    }

    static void hasProducerIdWithEpoch(JsonObject in) {
        if (in.has("producerId") != in.has("producerEpoch")) {
            throw in.wrong("producerEpoch", "producerId and producerEpoch together, or neither");
        }
    }

    static void purgesAllOrNone(JsonObject unused, AlterOffsets.Request request) {
        long purged = request.partitions.stream()
                .filter(one -> one.to.kind == OffsetTarget.Kind.PURGE)
                .count();
        if (purged > 0 && purged < request.partitions.size()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "only some partitions have \"to\":\"purge\"; allowed: in all partitions, or in none");
        }
    }

    static void deletesOrValidates(JsonObject in, DeleteTopics.Request request) {
        if (!request.topics.isEmpty() && !request.validate.isEmpty()) {
            throw in.wrong("validate", "none, unless topics is empty");
        }
    }

    static void deletesOrValidates(JsonObject in, DeleteGroups.Request request) {
        if (!request.groups.isEmpty() && !request.validate.isEmpty()) {
            throw in.wrong("validate", "none, unless groups is empty");
        }
    }

    static boolean isTransactional(InitProducerId.Request request) {
        return request.transactionalId.isPresent();
    }

    static boolean explainsLeaving(ConsumerGroupHeartbeat.Request request) {
        return !request.leaveCause.equals(ConsumerGroupHeartbeat.CAUSE_LEFT) || !request.leaveReason.isEmpty();
    }
}
