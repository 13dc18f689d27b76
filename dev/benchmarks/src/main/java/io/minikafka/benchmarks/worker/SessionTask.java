package io.minikafka.benchmarks.worker;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Writes one record at a time, which a waiting fetch brings back. The fetches are those of Kafka's consumer: the first one
 * names all partitions of the session, and the following ones only the partition that had records. A plain socket sends them,
 * because Kafka's consumer itself works longer the more partitions it has, and the broker sleeps meanwhile.
 */
final class SessionTask implements AutoCloseable {
    private static final int WARM_UP = 5000;
    private static final short VERSION = 12; // the last one with topic names
    private static final int MAX_BYTES = 1 << 20;

    private final String topic;
    private final Socket reading;
    private final Socket writing;
    private FetchMetadata session = FetchMetadata.INITIAL;

    private SessionTask(Parameters parameters) throws IOException {
        topic = parameters.topic();
        reading = connect(parameters);
        writing = connect(parameters);
    }

    private static Socket connect(Parameters parameters) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), parameters.port());
        socket.setTcpNoDelay(true);
        return socket;
    }

    static Map<String, Double> run(Parameters parameters) throws IOException {
        ByteBuffer record = new KafkaWire().produce(parameters.topic(), 0, Wire.batch(1, parameters.number("size")));
        try (SessionTask task = new SessionTask(parameters)) {
            task.open(parameters.number("partitions"), record);
            long offset = 1;
            while (offset < WARM_UP) {
                task.roundTrip(offset++, record);
            }
            Stopwatch time = parameters.seconds();
            while (!time.isOver()) {
                task.roundTrip(offset++, record);
            }
            return Map.of("records", (double) offset); // includes the warm-up
        }
    }

    private void open(int partitions, ByteBuffer record) throws IOException {
        Map<TopicPartition, FetchRequest.PartitionData> all = new LinkedHashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            all.put(new TopicPartition(topic, partition), from(0));
        }
        fetch(all);
        write(record);
        session = FetchMetadata.newIncremental(answer().sessionId());
    }

    private void roundTrip(long offset, ByteBuffer record) throws IOException {
        fetch(Map.of(new TopicPartition(topic, 0), from(offset)));
        write(record);
        FetchResponse answer = answer();
        if (answer.data().responses().size() != 1 || answer.errorCounts().size() > 1) {
            throw new IOException("unexpected answer to the fetch at offset " + offset + ": " + answer.data());
        }
        session = session.nextIncremental();
    }

    private static FetchRequest.PartitionData from(long offset) {
        return new FetchRequest.PartitionData(
                Uuid.ZERO_UUID, offset, FetchRequest.INVALID_LOG_START_OFFSET, MAX_BYTES, Optional.empty());
    }

    private void fetch(Map<TopicPartition, FetchRequest.PartitionData> partitions) throws IOException {
        ByteBuffer request = FetchRequest.Builder.forConsumer(VERSION, 30_000, 1, partitions)
                .metadata(session)
                .build(VERSION)
                .serializeWithHeader(new RequestHeader(ApiKeys.FETCH, VERSION, "session", 1));
        send(
                reading,
                ByteBuffer.allocate(Integer.BYTES + request.remaining())
                        .putInt(request.remaining())
                        .put(request)
                        .flip());
    }

    private void write(ByteBuffer record) throws IOException {
        send(writing, record);
        receive(writing);
    }

    private FetchResponse answer() throws IOException {
        ByteBuffer answer = receive(reading);
        ResponseHeader.parse(answer, ApiKeys.FETCH.responseHeaderVersion(VERSION));
        return FetchResponse.parse(new ByteBufferAccessor(answer), VERSION);
    }

    private static void send(Socket socket, ByteBuffer frame) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
    }

    private static ByteBuffer receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] answer = new byte[in.readInt()];
        in.readFully(answer);
        return ByteBuffer.wrap(answer);
    }

    @Override
    public void close() throws IOException {
        reading.close();
        writing.close();
    }
}
