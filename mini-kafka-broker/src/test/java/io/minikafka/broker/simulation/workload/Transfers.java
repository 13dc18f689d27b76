package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Each transaction writes its key to two partitions, and most commit their number as an offset. It must take effect everywhere or nowhere, and as the producer was told. */
public final class Transfers implements Workload {
    private static final String TOPIC = "transfers";
    private static final List<TopicPartition> PARTITIONS =
            List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));

    private static final String KEY_PREFIX = "transfer-";
    private static final int OFFSET_POLL_MS = 500;
    private static final String OFFSET_FETCH =
            "{'forward':true,'groupId':'tellers','requireStable':true,'partitions':[{%s}]}"
                    .formatted(Clients.fields(PARTITIONS.get(0)));

    private final Clients clients;
    private final RpcClient producer;
    private final RpcClient reader;
    private final Set<String> commitRequested = new HashSet<>();
    private final Set<String> commitAcknowledged = new HashSet<>();
    private final List<String> received = new ArrayList<>();
    private final Set<String> withOffset = new HashSet<>();
    private long offsetAcknowledged = -1;
    private int begun;
    private boolean stopped;

    private record Position(TopicPartition partition, long offset, int recordsBefore) {
        String fetch() {
            return "{'format':'json','isolationLevel':'read_committed','partitions':[{%s,'offset':%d}]}"
                    .formatted(Clients.fields(partition), offset);
        }
    }

    public Transfers(Clients clients) {
        this.clients = clients;
        this.producer = clients.newClient();
        this.reader = clients.newClient();
    }

    @Override
    public void start() {
        clients.createTopic(TOPIC, PARTITIONS.size(), "'segment.bytes':'%d'".formatted(clients.segmentBytes()));
        initialize();
        read(new Position(PARTITIONS.get(0), 0, 0));
        new Ends(clients, PARTITIONS.get(1), "read_committed").start();
        watchOffset(clients.newClient());
    }

    @Override
    public long progress() {
        return commitAcknowledged.size();
    }

    @Override
    public void readAgain() {
        try (RpcClient client = clients.newClient()) {
            for (TopicPartition partition : PARTITIONS) {
                int count = received.size();
                for (Position at = new Position(partition, 0, 0); at.recordsBefore < count; ) {
                    RpcClient.Response response = client.ask("fetch", at.fetch());
                    Position next = receive(at, response);
                    check(next.offset > at.offset, "a new reader stops at", at, response.error());
                    at = next;
                }
            }
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void verify(Function<TopicPartition, List<StoredLog>> replicas) {
        commitAcknowledged.forEach(key -> check(received.contains(key), "the reader has missed the committed", key));
        RpcClient.Response response = clients.newClient().ask("offsetFetch", OFFSET_FETCH);
        check(response.succeeded(), "the offset of the transactions cannot be read:", response.error());
        long offset = response.partition().int64("offset");
        long last = received.stream()
                .filter(withOffset::contains)
                .mapToLong(Transfers::number)
                .max()
                .orElse(-1);
        check(offset == last, "the last committed transaction has the offset", last, "but the group has", offset);
        for (TopicPartition partition : PARTITIONS) {
            for (StoredLog replica : replicas.apply(partition)) {
                Set<String> committed = committedIn(replica);
                received.forEach(key -> check(committed.contains(key), replica.name(), "lacks the committed", key));
                committed.forEach(
                        key -> check(received.contains(key), replica.name(), "has committed the unread", key));
            }
        }
    }

    private static Set<String> committedIn(StoredLog replica) {
        Set<String> committed = new HashSet<>();
        List<String> open = new ArrayList<>();
        for (StoredLog.Entry entry : replica.entries().values()) {
            switch (entry.kind()) {
                case VALUE, TOMBSTONE -> open.add(entry.key());
                case ABORT -> open.clear();
                case COMMIT -> {
                    committed.addAll(open);
                    open.clear();
                }
            }
        }
        check(open.isEmpty(), replica.name(), "has a hanging transaction:", open);
        return committed;
    }

    /** Also aborts the open transaction. */
    private void initialize() {
        producer.call(
                "initProducerId",
                "{'forward':true,'transactionalId':'teller','transactionTimeoutMs':5000}",
                this::begin);
    }

    private void begin(RpcClient.Response previous) {
        if (!previous.succeeded()) {
            initialize();
        } else if (!stopped) {
            write(
                    KEY_PREFIX + begun++,
                    "'transactionalId':'teller','producerId':%d,'producerEpoch':%d"
                            .formatted(
                                    previous.result().int64("producerId"),
                                    previous.result().int32("producerEpoch")));
        }
    }

    private void write(String key, String identity) {
        List<String> elements = PARTITIONS.stream()
                .map(partition -> "{%s,'baseSequence':0,'records':[{'key':'%s','value':'v'}]}"
                        .formatted(Clients.fields(partition), key))
                .toList();
        producer.call("produce", "{'acks':-1,%s,'partitions':%s}".formatted(identity, elements), response -> {
            if (!response.succeeded()) {
                initialize();
            } else if (clients.oneIn(3)) {
                end(key, identity);
            } else {
                addOffset(key, identity);
            }
        });
    }

    private void addOffset(String key, String identity) {
        withOffset.add(key);
        String params = "{'forward':true,%s,'groupId':'tellers','partitions':[{%s,'offset':%d}]}"
                .formatted(identity, Clients.fields(PARTITIONS.get(0)), number(key));
        producer.call("txnOffsetCommit", params, response -> {
            if (response.succeeded()) {
                end(key, identity);
            } else {
                initialize();
            }
        });
    }

    private void watchOffset(RpcClient client) {
        long acknowledged = offsetAcknowledged;
        client.call("offsetFetch", OFFSET_FETCH, response -> {
            if (response.succeeded()) {
                long offset = response.partition().int64("offset");
                check(offset >= acknowledged, "a transaction's offset went back from", acknowledged, "to", offset);
                check(
                        offset < 0 || commitRequested.contains(KEY_PREFIX + offset),
                        "the group has the uncommitted offset",
                        offset);
            }
            clients.loop().later(OFFSET_POLL_MS, () -> watchOffset(client));
        });
    }

    private static long number(String key) {
        return Long.parseLong(key.substring(KEY_PREFIX.length()));
    }

    private void end(String key, String identity) {
        boolean commits = !clients.oneIn(4);
        if (commits) {
            commitRequested.add(key);
        }
        producer.call("endTxn", "{'forward':true,%s,'committed':%b}".formatted(identity, commits), response -> {
            if (commits && response.succeeded()) {
                commitAcknowledged.add(key);
                offsetAcknowledged = withOffset.contains(key) ? number(key) : offsetAcknowledged;
            }
            begin(response);
        });
    }

    /** The reader sometimes starts again, so that it meets the aborted transactions of recovered and repaired segments. */
    private void read(Position position) {
        reader.call("fetch", position.fetch(), response -> {
            Position next = receive(position, response);
            read(
                    !stopped && clients.oneIn(25)
                            ? new Position(clients.scheduler().oneOf(PARTITIONS), 0, 0)
                            : next);
        });
    }

    private Position receive(Position position, RpcClient.Response response) {
        long next = position.offset;
        int count = position.recordsBefore;
        if (response.succeeded()) {
            for (JsonObject record : response.partition().listOrEmpty("records", element -> element)) {
                receive(count++, record.string("key"));
                next = record.int64("offset") + 1;
            }
        }
        return new Position(position.partition, next, count);
    }

    private void receive(int index, String key) {
        check(commitRequested.contains(key), "the reader has received the uncommitted", key);
        if (index == received.size()) {
            check(!received.contains(key), "the reader has received", key, "twice");
            received.add(key);
        }
        check(received.get(index).equals(key), "the reader has received", key, "in place of", received.get(index));
    }
}
