package io.minikafka.common.api;

import static io.minikafka.common.api.Acknowledge.Type.REJECT;
import static io.minikafka.common.api.Acknowledge.Type.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AcknowledgeTest {
    private static final List<String> ONE = List.of("receipt");

    @Test
    void theReasonDescribesReleasedRecordsOnlyIfNoneIsRejectedAlsoInThePartForOneLeader() {
        Acknowledge.Request releases = request(Map.of(RELEASE, ONE, REJECT, List.of()));
        Acknowledge.Request both = request(Map.of(RELEASE, ONE, REJECT, ONE));

        assertThat(releases.hasReasonFor(RELEASE)).isTrue();
        assertThat(releases.part(Map.of(RELEASE, ONE)).reason).isEqualTo("why");
        assertThat(both.hasReasonFor(RELEASE)).isFalse();
        assertThat(both.part(Map.of(RELEASE, ONE)).reason).isEmpty();
        assertThat(both.part(Map.of(REJECT, ONE)).reason).isEqualTo("why");
    }

    private static Acknowledge.Request request(Map<Acknowledge.Type, List<String>> receipts) {
        return new Acknowledge.Request("group", receipts, Acknowledge.BACKOFF, "why", List.of());
    }
}
