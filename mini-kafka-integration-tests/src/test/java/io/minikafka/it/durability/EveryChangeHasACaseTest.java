package io.minikafka.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.kafka.api.KafkaService;
import io.minikafka.broker.request.MethodPolicy;
import io.minikafka.common.api.ApiMethod;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new method needs a case in {@link Changes}, or its reason here. */
@Tag("quick")
final class EveryChangeHasACaseTest {
    /** JSON-RPC methods that {@link MethodPolicy} does not call read-only, although they store nothing. */
    private static final Set<String> STORE_NOTHING =
            Set.of("apiVersions", "authenticate", "checkLink", "checkCompaction", "findTransaction", "reserveWorker");

    /** Methods between brokers, each with a method whose case on three brokers waits for it. */
    private static final Map<String, String> STEPS = Map.of(
            "addPartitionsToTxn", "produce",
            "writeTxnMarkers", "endTxn",
            "loadQueue", "receive",
            "writeQueue", "acknowledge",
            "writeDeadLetter", "settleDeadLetters",
            "changeMetadata", "createTopics",
            "bucketStep", "saveBucket",
            "mirrorOffsets", "alterMirror");

    /** The controller decides them in the metadata log, as it does the cases that need a cluster. */
    private static final Set<String> MEMBERSHIP = Set.of("registerBroker", "brokerHeartbeat", "alterPartitions");

    /** Kafka's table has no column for this. A classic group stores its generation with SyncGroup, as in Kafka. */
    private static final String KAFKA_STORES_NOTHING = "(Describe|List)[A-Z]\\w+|\\w+GroupDescribe|Fetch|OffsetFetch"
            + "|OffsetForLeaderEpoch|ApiVersions|SaslHandshake|SaslAuthenticate|JoinGroup|Heartbeat";

    @Test
    void overJsonRpc() {
        List<String> changing = Arrays.stream(ApiMethod.values())
                .filter(method -> MethodPolicy.of(method).effect() != MethodPolicy.Effect.READ_ONLY)
                .map(ApiMethod::wireName)
                .toList();
        List<String> exempt = Stream.of(STORE_NOTHING, STEPS.keySet(), MEMBERSHIP)
                .flatMap(Set::stream)
                .toList();

        assertThat(changing).containsAll(exempt);
        assertThat(cases(false))
                .containsAll(
                        changing.stream().filter(name -> !exempt.contains(name)).toList())
                .containsAll(STEPS.values());
    }

    @Test
    void overKafkasProtocol() {
        assertThat(cases(true))
                .hasSameElementsAs(KafkaService.apiNames().stream()
                        .filter(name -> !name.matches(KAFKA_STORES_NOTHING))
                        .toList());
    }

    private static List<String> cases(boolean ofKafka) {
        return Changes.all().stream()
                .map(Change::request)
                .filter(request -> request.isKafka() == ofKafka)
                .map(Call::name)
                .toList();
    }
}
