package io.minikafka.it.kafka;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Sends what Kafka's clients never would, or no longer do. */
public final class RawKafka implements AutoCloseable {
    /** The last version of Produce that has the names of topics. */
    private static final short PRODUCE_VERSION = 12;

    private final Socket socket;

    public RawKafka(InetSocketAddress broker) throws IOException {
        socket = new Socket(broker.getAddress(), broker.getPort());
    }

    public AbstractResponse call(AbstractRequest request) throws IOException {
        return call(List.of(request)).get(0);
    }

    /** Sends all requests together. Returns their answers, which have to come in the same order. */
    public List<AbstractResponse> call(List<AbstractRequest> requests) throws IOException {
        List<AbstractResponse> responses = new ArrayList<>();
        for (RequestHeader header : send(requests)) {
            responses.add(AbstractResponse.parseResponse(readFrame(), header));
        }
        return responses;
    }

    /** The heads of the requests, by which their answers are read. */
    public List<RequestHeader> send(List<AbstractRequest> requests) throws IOException {
        List<RequestHeader> headers = new ArrayList<>();
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(frames);
        for (AbstractRequest request : requests) {
            RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "raw", headers.size());
            ByteBuffer frame = request.serializeWithHeader(header);
            out.writeInt(frame.remaining());
            out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
            headers.add(header);
        }
        socket.getOutputStream().write(frames.toByteArray());
        return headers;
    }

    /** Sends a request of which there is no class, or one that no class would write. */
    public void send(ByteBuffer frame) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(frame.remaining());
        out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
    }

    ByteBuffer readFrame() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    /** Whether the broker has closed the connection, which it may do at any moment. */
    boolean isAtEnd() throws IOException {
        return socket.getInputStream().read() < 0;
    }

    /** A request that writes these bytes to partition 0. */
    public static AbstractRequest write(String topic, ByteBuffer records) {
        return write(new TopicProduceData().setName(topic), records, -1, PRODUCE_VERSION);
    }

    public static AbstractRequest write(TopicProduceData topic, ByteBuffer records, int acks, int version) {
        PartitionProduceData data =
                new PartitionProduceData().setIndex(0).setRecords(MemoryRecords.readableRecords(records));
        ProduceRequestData request = new ProduceRequestData()
                .setAcks((short) acks)
                .setTimeoutMs(10_000)
                .setTopicData(new TopicProduceDataCollection(
                        List.of(topic.setPartitionData(List.of(data))).iterator()));
        return new ProduceRequest(request, (short) version);
    }

    public PartitionProduceResponse produce(String topic, ByteBuffer records) throws IOException {
        ProduceResponse response = (ProduceResponse) call(write(topic, records));
        return response.data()
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
