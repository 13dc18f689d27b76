package io.minikafka.benchmarks.worker;

import io.minikafka.benchmarks.system.Pause;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** A member of Kafka's consumer group protocol that only sends heartbeats. Threads: one at a time; any may read {@link #partitions}. */
final class SimulatedMember implements AutoCloseable {
    private static final short VERSION = 1;
    private static final int TIMEOUT_MS = 60_000;

    private final Socket socket;
    private final String topic;
    private final String id = Uuid.randomUuid().toString();
    private int epoch;
    private boolean hasToConfirm;
    private volatile List<TopicPartitions> owned = List.of();

    private SimulatedMember(Socket socket, String topic) {
        this.socket = socket;
        this.topic = topic;
    }

    static SimulatedMember connect(int port, String topic) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        return new SimulatedMember(socket, topic);
    }

    /** The first such request makes Kafka create its offsets topic. */
    void findCoordinator(String group) throws IOException {
        call(new FindCoordinatorRequest.Builder(new FindCoordinatorRequestData().setKey(group)).build(VERSION));
    }

    int partitions() {
        return owned.stream().mapToInt(ofTopic -> ofTopic.partitions().size()).sum();
    }

    /** Joins if necessary. Returns the milliseconds until the next heartbeat: like Kafka's client, it confirms a new assignment at once. */
    int heartbeat(String group) throws IOException {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setMemberEpoch(epoch)
                .setTopicPartitions(epoch == 0 || hasToConfirm ? owned : null);
        if (epoch == 0) {
            request.setSubscribedTopicNames(List.of(topic)).setRebalanceTimeoutMs(TIMEOUT_MS);
        }
        ConsumerGroupHeartbeatResponseData response = send(group, request);
        epoch = response.memberEpoch();
        List<TopicPartitions> before = owned;
        if (response.assignment() != null) {
            owned = response.assignment().topicPartitions().stream()
                    .map(one -> new TopicPartitions()
                            .setTopicId(one.topicId())
                            .setPartitions(one.partitions().stream().sorted().toList()))
                    .toList();
        }
        hasToConfirm = !owned.equals(before);
        return hasToConfirm ? 0 : response.heartbeatIntervalMs();
    }

    void leave(String group) throws IOException {
        send(group, new ConsumerGroupHeartbeatRequestData().setMemberEpoch(-1));
        epoch = 0;
        owned = List.of();
    }

    private ConsumerGroupHeartbeatResponseData send(String group, ConsumerGroupHeartbeatRequestData request)
            throws IOException {
        Stopwatch patience = new Stopwatch(TIMEOUT_MS / 1000);
        while (true) {
            var response = (ConsumerGroupHeartbeatResponseData) call(new ConsumerGroupHeartbeatRequest(
                            request.setGroupId(group).setMemberId(id), VERSION))
                    .data();
            Errors error = Errors.forCode(response.errorCode());
            if (error == Errors.NONE) {
                return response;
            }
            if (epoch != 0 || patience.isOver()) {
                throw error.exception(response.errorMessage());
            }
            Pause.millis(100); // the coordinator may still be loading
        }
    }

    private AbstractResponse call(AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), VERSION, "member", 1);
        ByteBuffer frame = request.serializeWithHeader(header);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                        .putInt(frame.remaining())
                        .put(frame)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
