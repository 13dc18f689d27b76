package io.minikafka.compatibility;

import io.minikafka.it.compatibility.KafkaClients;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Requests that a client of today does not send, or only in the moment in which its group changes. */
final class WireQuestions {
    private static final int API_VERSIONS = 18;
    private static final int TIMEOUT_MS = 5_000;

    private final KafkaClients clients;
    private final Answers answers;

    WireQuestions(KafkaClients clients, Answers answers) {
        this.clients = clients;
        this.answers = answers;
    }

    void ask(Admin admin) throws Exception {
        answers.see("ApiVersions in a version to come", this::versions);
        answers.see("ApiVersions of a client with a strange name", () -> {
            try (Socket socket = connect()) {
                byte[] body = "\0\6a b c\0021\0".getBytes(StandardCharsets.US_ASCII); // both texts after their lengths
                return error(call(socket, API_VERSIONS, 3, body));
            }
        });
        routing(admin);
        answers.see("DeleteGroups for an unknown group", () -> {
            var request =
                    new DeleteGroupsRequest.Builder(new DeleteGroupsRequestData().setGroupsNames(List.of("none")));
            return send(request.build((short) 3)).errorCounts();
        });
        answers.see("an unknown API", answer(999, 0));
        answers.see("an API between brokers", answer(4, 0));
        answers.see("Metadata in a version to come", answer(3, 99));
        answers.see("Produce in a version that is gone", answer(0, 2));
        answers.see("Fetch in a version that is gone", answer(1, 3));
        answers.see("a request that ends too early", answer(11, 5, (byte) 0));
        members("classic");
        members("consumer");
        answers.see("offsets for a member of an unknown group", offsets("none", "nobody", 1));
    }

    private void routing(Admin admin) throws Exception {
        String cluster = admin.describeCluster().clusterId().get();
        int node = admin.describeCluster().nodes().get().iterator().next().id();
        answers.see("ApiVersions for this broker", routed(cluster, node));
        answers.see("ApiVersions for another broker", routed(cluster, node + 1));
        answers.see("ApiVersions for another cluster", routed("other", node));
        answers.see("ApiVersions for any broker", routed(null, -1));
        answers.see("ApiVersions with only a cluster id", routed(cluster, -1));
        answers.see("ApiVersions with only a node id", routed(null, node));
    }

    private Callable<?> routed(String clusterId, int nodeId) {
        ApiVersionsRequest.Builder request = new ApiVersionsRequest.Builder();
        request.setClusterId(clusterId);
        request.setNodeId(nodeId);
        return () -> send(request.build((short) 5)).errorCounts();
    }

    private void members(String protocol) {
        String group = "fetching-" + protocol;
        String of = " (" + protocol + ")";
        try (KafkaConsumer<String, String> member =
                clients.consumer("group.id=" + group, "group.protocol=" + protocol)) {
            GroupQuestions.join(member);
            ConsumerGroupMetadata known = member.groupMetadata();
            String id = known.memberId();
            int epoch = known.generationId();
            answers.see("offsets for a member" + of, offsets(group, id, epoch));
            answers.see("offsets for a member under an old epoch" + of, offsets(group, id, epoch - 1));
            answers.see("offsets for a member under a later epoch" + of, offsets(group, id, epoch + 1));
            answers.see("offsets for a member without an epoch" + of, offsets(group, id, -1));
            answers.see("offsets for a member that is none" + of, offsets(group, "nobody", epoch));
            answers.see("offsets for an epoch without a member" + of, offsets(group, null, epoch));
            answers.see("offsets for nobody" + of, offsets(group, null, -1));
        }
        answers.see("offsets for a member of an empty group" + of, offsets(group, "nobody", 1));
    }

    private Callable<?> offsets(String group, String memberId, int memberEpoch) {
        return () -> {
            OffsetFetchRequestData data = new OffsetFetchRequestData()
                    .setGroups(List.of(new OffsetFetchRequestGroup()
                            .setGroupId(group)
                            .setMemberId(memberId)
                            .setMemberEpoch(memberEpoch)
                            .setTopics(null)));
            OffsetFetchRequest request =
                    OffsetFetchRequest.Builder.forTopicNames(data, false).build((short) 9);
            OffsetFetchResponse answer = (OffsetFetchResponse) send(request);
            return Errors.forCode(answer.data().groups().get(0).errorCode());
        };
    }

    private Object versions() throws IOException {
        try (Socket socket = connect()) {
            ByteBuffer answer = call(socket, API_VERSIONS, 9, (byte) 0); // no tagged fields
            String found = error(answer) + ", it has";
            for (int count = answer.getInt(); count > 0; count--) {
                short api = answer.getShort();
                String range = " " + answer.getShort() + "-" + answer.getShort();
                found += api == API_VERSIONS ? range : "";
            }
            return found + ", and " + answer.remaining() + " bytes";
        }
    }

    private static Errors error(ByteBuffer answer) {
        answer.getInt(); // the correlation id
        return Errors.forCode(answer.getShort());
    }

    /** What a client sees that has begun as it should. */
    private Callable<?> answer(int api, int version, byte... body) {
        return () -> {
            try (Socket socket = connect()) {
                call(socket, API_VERSIONS, 0);
                return call(socket, api, version, body).remaining() + " bytes";
            } catch (EOFException | SocketException e) {
                return "end of the connection";
            }
        };
    }

    AbstractResponse send(AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "wire", 1);
        ByteBuffer frame = request.serializeWithHeader(header);
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        try (Socket socket = connect()) {
            return AbstractResponse.parseResponse(call(socket, bytes), header);
        }
    }

    private Socket connect() throws IOException {
        URI address = URI.create("kafka://" + clients.address());
        Socket socket = new Socket(address.getHost(), address.getPort());
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    private static ByteBuffer call(Socket socket, int api, int version, byte... body) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(request);
        out.writeShort(api);
        out.writeShort(version);
        out.writeInt(1);
        out.writeShort(-1); // no client id
        out.write(body);
        return call(socket, request.toByteArray());
    }

    private static ByteBuffer call(Socket socket, byte[] request) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + request.length);
        socket.getOutputStream().write(frame.putInt(request.length).put(request).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] answer = new byte[in.readInt()];
        in.readFully(answer);
        return ByteBuffer.wrap(answer);
    }
}
