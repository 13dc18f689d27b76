package io.minikafka.test;

import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.Fetch;
import io.minikafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.minikafka.wire.message.FetchRequest;
import io.minikafka.wire.message.JoinGroupRequest;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Knows which clients have begun to read which partitions. A consumer with {@code auto.offset.reset=latest} misses
 * records that are sent between its assignment and its question for the end of the partition. Its first fetch shows
 * that this time is over.
 *
 * <p>Threads: the event loops write; any may read.
 */
final class FirstFetches implements RequestHook {
    private final RequestHook next;
    private final Map<String, Set<TopicPartition>> byClient = new ConcurrentHashMap<>(); // topics by name or id
    private final Map<String, String> streamsMemberIds = new ConcurrentHashMap<>(); // by client id
    private final Map<Read, Client> rpcReaders = new ConcurrentHashMap<>(); // the connection of the last fetch

    private record Read(String clientId, TopicPartition partition) {}

    /** @param next serves the requests */
    FirstFetches(RequestHook next) {
        this.next = next;
    }

    /** Whether the client has read the partition since it was last assigned partitions. */
    boolean has(String clientId, String topic, UUID topicId, int partition) {
        Set<TopicPartition> reads = byClient.getOrDefault(clientId, Set.of());
        Client reader = rpcReaders.get(new Read(clientId, new TopicPartition(topic, partition)));
        return reads.contains(new TopicPartition(topic, partition))
                || reads.contains(byId(topicId, partition))
                || (reader != null && (reader.isOpen() || !reader.isKeptOpen()));
    }

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        see(clientId, request, exchange.client());
        next.serve(clientId, request, exchange, handler);
    }

    private void see(String clientId, Object request, Client connection) {
        if (request instanceof FetchRequest fetch) {
            Set<TopicPartition> reads = of(clientId);
            fetch.topics.forEach(topic -> topic.partitions.forEach(asked -> {
                reads.add(new TopicPartition(topic.topic, asked.partition));
                reads.add(byId(topic.topicId, asked.partition));
            }));
        } else if (request instanceof Fetch.Request fetch) {
            fetch.partitions.forEach(asked -> rpcReaders.put(new Read(clientId, asked.partition), connection));
        } else if (request instanceof JoinGroupRequest) { // it may get other partitions, or look for its positions anew
            byClient.remove(clientId);
        } else if (request instanceof StreamsGroupHeartbeatRequest member) {
            seeStreamsMember(clientId, member.memberId);
        } else if (request instanceof ConsumerGroupHeartbeatRequest member && member.topicPartitions != null) {
            of(clientId).retainAll(owned(member));
        } else if (request instanceof ConsumerGroupHeartbeat.Request member) {
            seeRpcMember(clientId, member, connection);
        }
    }

    /** Mini Kafka's consumers of one group have the same client id by default, so reads on other open connections stay. */
    private void seeRpcMember(String clientId, ConsumerGroupHeartbeat.Request member, Client connection) {
        rpcReaders.forEach((read, reader) -> {
            boolean isOther = !reader.equals(connection) && reader.isOpen() && reader.isKeptOpen();
            if (read.clientId.equals(clientId) && !isOther && !member.owned.contains(read.partition)) {
                rpcReaders.remove(read, reader);
            }
        });
    }

    /**
     * Only a new member starts anew. A task can return to its member between two fetches, and the fetch session then does not name its
     * partitions again.
     */
    private void seeStreamsMember(String clientId, String memberId) {
        if (!memberId.equals(streamsMemberIds.put(clientId, memberId))) {
            byClient.remove(clientId);
        }
    }

    private Set<TopicPartition> of(String clientId) {
        return byClient.computeIfAbsent(clientId, id -> ConcurrentHashMap.newKeySet());
    }

    private static Set<TopicPartition> owned(ConsumerGroupHeartbeatRequest member) {
        return member.topicPartitions.stream()
                .flatMap(topic -> Arrays.stream(topic.partitions).mapToObj(partition -> byId(topic.topicId, partition)))
                .collect(Collectors.toSet());
    }

    private static TopicPartition byId(UUID topicId, int partition) {
        return new TopicPartition(topicId.toString(), partition);
    }
}
