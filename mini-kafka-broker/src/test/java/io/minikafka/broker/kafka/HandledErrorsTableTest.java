package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class HandledErrorsTableTest {
    @ParameterizedTest
    @CsvSource({
        "JOIN_GROUP, 9, KAFKA_STORAGE_ERROR, COORDINATOR_NOT_AVAILABLE",
        "JOIN_GROUP, 9, UNKNOWN_MEMBER_ID, UNKNOWN_MEMBER_ID",
        "SYNC_GROUP, 5, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE",
        "FETCH, 18, LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER",
        "FETCH, 5, KAFKA_STORAGE_ERROR, NOT_LEADER_OR_FOLLOWER",
        "FETCH, 6, KAFKA_STORAGE_ERROR, KAFKA_STORAGE_ERROR",
        "SHARE_FETCH, 2, COORDINATOR_LOAD_IN_PROGRESS, NOT_LEADER_OR_FOLLOWER",
        "SHARE_FETCH, 2, REQUEST_TIMED_OUT, NOT_LEADER_OR_FOLLOWER",
        "SHARE_ACKNOWLEDGE, 2, NOT_COORDINATOR, REQUEST_TIMED_OUT",
        "SHARE_ACKNOWLEDGE, 2, FENCED_STATE_EPOCH, NOT_LEADER_OR_FOLLOWER",
        "METADATA, 13, COORDINATOR_NOT_AVAILABLE, UNKNOWN_TOPIC_OR_PARTITION",
        "LIST_OFFSETS, 4, OFFSET_NOT_AVAILABLE, LEADER_NOT_AVAILABLE",
        "PRODUCE, 11, CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS",
        "PRODUCE, 12, CONCURRENT_TRANSACTIONS, CONCURRENT_TRANSACTIONS",
        "TXN_OFFSET_COMMIT, 2, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "TXN_OFFSET_COMMIT, 5, TRANSACTION_ABORTABLE, INVALID_PRODUCER_EPOCH",
        "TXN_OFFSET_COMMIT, 5, STALE_MEMBER_EPOCH, ILLEGAL_GENERATION",
        "TXN_OFFSET_COMMIT, 6, STALE_MEMBER_EPOCH, STALE_MEMBER_EPOCH",
        "TXN_OFFSET_COMMIT, 5, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION",
        "TXN_OFFSET_COMMIT, 6, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_ID",
        "END_TXN, 1, TRANSACTION_ABORTABLE, INVALID_PRODUCER_EPOCH",
        "END_TXN, 2, TRANSACTION_ABORTABLE, PRODUCER_FENCED"
    })
    void clientsGetAnErrorThatTheirVersionHandles(KafkaApi api, int version, ErrorCode error, ErrorCode sent) {
        assertThat(HandledErrors.forClients(api, version, error)).contains(sent);
    }

    @Test
    void anErrorOfAnotherApiIsOutsideTheTable() {
        assertThat(HandledErrors.forClients(KafkaApi.FETCH, 18, ErrorCode.UNKNOWN_MEMBER_ID))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(KafkaApi.class)
    void aSubstituteNeedsNoSubstitute(KafkaApi api) {
        for (int each = api.lowestVersion; each <= api.highestVersion; each++) {
            int version = each;
            for (ErrorCode error : ErrorCode.values()) {
                HandledErrors.forClients(api, version, error)
                        .ifPresent(sent -> assertThat(HandledErrors.forClients(api, version, sent))
                                .contains(sent));
            }
        }
    }
}
