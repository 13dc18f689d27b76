package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Puts the addresses of a client's listener into a result that another broker has made. That broker knows only the listener at
 * which this one has asked it.
 */
record ClientAddresses(BrokerAddresses addresses, Client client) {
    private static final String BROKERS = "brokers";
    private static final String PARTITIONS = "partitions";

    JsonObject in(ApiMethod method, JsonObject result) {
        return switch (method) {
            case METADATA ->
                result.with(
                        BROKERS,
                        addresses.all(client).stream().map(Brokers::read).toList());
            case FIND_COORDINATOR ->
                broker(result, "brokerId").orElseThrow(() -> addresses.lacksListener(result.int32("brokerId"), client));
            case DESCRIBE_CLUSTER ->
                result.with(
                        BROKERS, result.list(BROKERS, each -> broker(each, "id").orElse(each)));
            case PRODUCE, FETCH, RECEIVE, LIST_OFFSETS, DELETE_RECORDS, DESCRIBE_PRODUCERS, ALTER_OFFSETS ->
                leaders(result);
            default -> result;
        };
    }

    private JsonObject leaders(JsonObject result) {
        List<JsonObject> partitions = result.listOrEmpty(PARTITIONS, partition -> partition);
        return partitions.stream().anyMatch(partition -> partition.has("error"))
                ? result.with(PARTITIONS, partitions.stream().map(this::leader).toList())
                : result;
    }

    private JsonObject leader(JsonObject partition) {
        if (!partition.has("error")) {
            return partition;
        }
        JsonObject error = partition.object("error");
        JsonObject data = error.object("data");
        return data.has("leader")
                ? partition.with(
                        "error",
                        error.with(
                                "data",
                                data.with(
                                        "leader",
                                        broker(data.object("leader"), "id").orElse(null))))
                : partition;
    }

    private Optional<JsonObject> broker(JsonObject named, String idField) {
        return addresses
                .known(named.int32(idField), client)
                .map(broker -> named.with("host", broker.host).with("port", (long) broker.port));
    }
}
