package io.minikafka.broker.kafka;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.ApiVersionsRequest;
import io.minikafka.wire.message.ApiVersionsResponse;
import io.minikafka.wire.message.ApiVersionsResponse.FinalizedFeatureKey;
import io.minikafka.wire.message.ApiVersionsResponse.SupportedFeatureKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The first request of a connection: which APIs there are, and whether the client has reached the broker that it intended. */
public record ApiVersionsApi(int brokerId) {
    /** Tools take it for the version of Kafka, and decide by it which of their functions they offer. */
    private static final String METADATA_VERSION = "metadata.version";

    /** The level 4.2-IV1, which is the first with all the other features. */
    private static final int KAFKA_4_2 = 29;

    /**
     * What clients use only if the cluster says that it has it: consumers the protocol of KIP-848, and producers an epoch for
     * each transaction (KIP-890).
     */
    private static final Map<String, Integer> FEATURES = new TreeMap<>(Map.of(
            METADATA_VERSION,
            KAFKA_4_2,
            "group.version",
            1,
            "share.version",
            1,
            "streams.version",
            1,
            "transaction.version",
            TransactionVersion.V2.number()));

    /** To be raised with each change of the features: clients keep those that they know if the epoch is the same. */
    private static final long FEATURES_EPOCH = 4;

    /** The node id of a client that does not know which broker it connects to. */
    private static final int NO_NODE = -1;

    public void addTo(KafkaHandlers handlers) {
        handlers.add(
                ApiVersionsRequest.API,
                this::apiVersions,
                (request, call, failure) -> offer(failure.code(), call.client().scope()));
    }

    private void apiVersions(ApiVersionsRequest request, KafkaCall<ApiVersionsResponse> call) {
        if (!request.clientSoftwareName.isEmpty()) {
            String id = call.clientId().isEmpty() ? "" : " (" + call.clientId() + ")";
            call.client()
                    .named(ClientName.of(
                            Optional.of(request.clientSoftwareName + id), Optional.of(request.clientSoftwareVersion)));
        }
        if ((request.clusterId == null) != (request.nodeId == NO_NODE)) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "ApiVersions has one of ClusterId and NodeId; allowed: both, or neither");
        }
        ListenerScope scope = call.client().scope();
        if (request.clusterId == null || call.client().mustLogIn()) { // clients send the ids after they have logged in
            call.reply(accepted(scope));
            return;
        }
        call.ask(
                ApiMethod.METADATA,
                new Metadata.Request(Optional.of(List.of()), false),
                cluster -> request.clusterId.equals(cluster.clusterId) && request.nodeId == brokerId
                        ? accepted(scope)
                        : misrouted(call));
    }

    /** The client's metadata is out of date, so it starts again from its bootstrap servers (KIP-1242). */
    private static ApiVersionsResponse misrouted(KafkaCall<ApiVersionsResponse> call) {
        ApiVersionsResponse answer = new ApiVersionsResponse();
        answer.errorCode = call.code(ErrorCode.REBOOTSTRAP_REQUIRED);
        return answer;
    }

    private static ApiVersionsResponse accepted(ListenerScope scope) {
        ApiVersionsResponse answer = new ApiVersionsResponse();
        answer.apiKeys = versions(scope);
        answer.finalizedFeaturesEpoch = FEATURES_EPOCH;
        answer.supportedFeatures = each(FEATURES, SupportedFeatureKey::new, (name, version, feature) -> {
            feature.name = name;
            // Clients before Kafka 3.9 cannot read 0 (KAFKA-17011).
            feature.minVersion = name.equals(METADATA_VERSION) ? version.shortValue() : 1;
            feature.maxVersion = version.shortValue();
        });
        answer.finalizedFeatures = each(FEATURES, FinalizedFeatureKey::new, (name, version, feature) -> {
            feature.name = name;
            feature.minVersionLevel = version.shortValue();
            feature.maxVersionLevel = version.shortValue();
        });
        return answer;
    }

    /** An answer with an error, which says all the same what the broker offers. */
    static ApiVersionsResponse offer(ErrorCode error, ListenerScope scope) {
        ApiVersionsResponse answer = new ApiVersionsResponse();
        answer.errorCode = KafkaErrors.code(error);
        answer.apiKeys = versions(scope);
        return answer;
    }

    private static List<ApiVersionsResponse.ApiVersion> versions(ListenerScope scope) {
        List<ApiVersionsResponse.ApiVersion> versions = new ArrayList<>();
        for (KafkaApi api : KafkaApi.values()) {
            if (!api.isOfferedIn(scope)) {
                continue;
            }
            ApiVersionsResponse.ApiVersion version = new ApiVersionsResponse.ApiVersion();
            version.apiKey = (short) api.key;
            version.minVersion = (short) api.lowestVersion;
            version.maxVersion = (short) api.highestVersion;
            versions.add(version);
        }
        return versions;
    }
}
