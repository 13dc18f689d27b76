package io.minikafka.broker.tool.training;

import io.minikafka.broker.tool.training.KafkaCall.Api;
import io.minikafka.wire.WireReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;

/** What Kafka's producer and consumer send. */
final class KafkaTraffic implements Closeable {
    static final String TOPIC = "kafka";

    private static final long EARLIEST = -2;

    private final FrameSocket producer;
    private final FrameSocket consumer;
    private final KafkaMember member;

    private UUID topicId; // set by begin
    private Batches batches; // the same
    private int sessionId;
    private int sessionEpoch;
    private List<Integer> moved = Round.PARTITIONS; // whose offsets the fetch session does not know yet

    KafkaTraffic(InetSocketAddress broker) throws IOException {
        producer = new FrameSocket(broker);
        consumer = new FrameSocket(broker);
        member = new KafkaMember(consumer, TOPIC);
    }

    void begin(UUID idOfTopic) throws IOException {
        topicId = idOfTopic;
        for (FrameSocket socket : List.of(producer, consumer)) {
            new KafkaCall(Api.API_VERSIONS).string("training").string("1").call(socket);
            new KafkaCall(Api.METADATA)
                    .one(topic -> topic.uuid(WireReader.ZERO_UUID).string(TOPIC))
                    .int8(1)
                    .int8(0)
                    .call(socket);
        }
        KafkaCall init = new KafkaCall(Api.INIT_PRODUCER_ID)
                .none()
                .int32(Integer.MAX_VALUE)
                .int64(-1)
                .int16(-1);
        batches = new Batches(init.callChecked(producer).int64("producerId"));
        member.join();
        new KafkaCall(Api.LIST_OFFSETS)
                .int32(-1)
                .int8(0)
                .one(topic -> topic.string(TOPIC)
                        .list(
                                Round.PARTITIONS,
                                partition -> topic.int32(partition).int32(0).int64(EARLIEST)))
                .int32(FrameSocket.TIMEOUT_MS)
                .call(consumer);
    }

    void writeAndRead(Round round) throws IOException {
        KafkaCall fetch = fetch();
        if (round.consumerWaits()) {
            fetch.send(consumer);
            produce(round);
        } else {
            produce(round);
            fetch.send(consumer);
        }
        WireReader response = fetch.receiveChecked(consumer);
        sessionId = response.int32("sessionId");
        sessionEpoch++;
        checkFirstPartition(fetch, response);
        moved = round.partitions();
    }

    private KafkaCall fetch() {
        return new KafkaCall(Api.FETCH)
                .int32(FrameSocket.TIMEOUT_MS / 2) // so the answer has the records also on a busy machine
                .int32(1)
                .int32(50 << 20)
                .int8(0)
                .int32(sessionId)
                .int32(sessionEpoch)
                .one(topic -> topic.uuid(topicId)
                        .list(
                                moved,
                                partition -> topic.int32(partition)
                                        .int32(0)
                                        .int64(batches.endOffset(partition))
                                        .int32(-1)
                                        .int64(-1)
                                        .int32(1 << 20)))
                .list(List.of(), forgotten -> {})
                .string("");
    }

    private void produce(Round round) throws IOException {
        KafkaCall produce = new KafkaCall(Api.PRODUCE)
                .none()
                .int16(-1)
                .int32(FrameSocket.TIMEOUT_MS)
                .one(topic -> topic.uuid(topicId)
                        .list(
                                round.partitions(),
                                partition -> topic.int32(partition).bytes(batches.next(partition, round))));
        checkFirstPartition(produce, produce.call(producer));
    }

    private static void checkFirstPartition(KafkaCall call, WireReader response) throws IOException {
        response.count("responses", true, false, 1);
        response.uuid("topicId");
        response.count("partitions", true, false, 1);
        response.int32("partition");
        call.check(response);
    }

    void commit() throws IOException {
        member.commit(batches);
    }

    void leave() throws IOException {
        member.leave();
    }

    @Override
    public void close() throws IOException {
        producer.close();
        consumer.close();
    }
}
