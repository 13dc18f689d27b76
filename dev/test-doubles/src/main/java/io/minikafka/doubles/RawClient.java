package io.minikafka.doubles;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** A client of fifty lines that knows the protocol's page and no class of ours. On one thread. */
public final class RawClient implements AutoCloseable {
    /** Reads what tests write without quotes too: {@code {topic:'orders'}}. */
    public static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    public final Socket socket = new Socket();
    public final Deque<JsonNode> notifications = new ArrayDeque<>();
    private final DataInputStream in;
    private final Map<Long, Answer> early = new HashMap<>();
    private long lastId;

    /** What came back: the envelope, and the bytes after it. */
    @SuppressWarnings("ArrayRecordComponent") // answers are never compared as a whole
    public record Answer(JsonNode envelope, byte[] attachment) {
        /** Reads a frame with its length field. */
        public static Answer of(byte[] frame) throws IOException {
            int attachmentAt = 8 + ByteBuffer.wrap(frame).getInt(4);
            return new Answer(
                    JSON.readTree(frame, 8, attachmentAt - 8), Arrays.copyOfRange(frame, attachmentAt, frame.length));
        }

        public JsonNode result() {
            if (!envelope.has("result")) {
                throw new AssertionError("no result but " + envelope);
            }
            return envelope.get("result");
        }

        public int code() {
            return envelope.path("error").path("code").asInt();
        }

        public String message() {
            return envelope.path("error").path("message").asText();
        }
    }

    public RawClient(InetSocketAddress broker) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        socket.connect(broker, 10_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
    }

    public Answer call(String method, String params, byte... attachment) throws IOException {
        return await(send(method, params, attachment));
    }

    public long send(String method, String params, byte... attachment) throws IOException {
        ObjectNode request = JSON.createObjectNode().put("jsonrpc", "2.0").put("id", ++lastId);
        request.put("method", method).set("params", JSON.readTree(params));
        write(frame(JSON.writeValueAsBytes(request), attachment));
        return lastId;
    }

    public Answer await(long id) throws IOException {
        while (!early.containsKey(id)) {
            Answer answer = read();
            early.put(answer.envelope.path("id").asLong(-1), answer);
        }
        return early.remove(id);
    }

    /** Whether the answer came before one that was awaited since. */
    public boolean isAnswered(long id) {
        return early.containsKey(id);
    }

    /** The next answer, whosever it is; notifications are put aside. */
    public Answer read() throws IOException {
        while (true) {
            Answer answer = Answer.of(readFrame());
            if (!answer.envelope.has("method")) {
                return answer;
            }
            notifications.add(answer.envelope);
        }
    }

    /** The next frame as it comes, its length field included. */
    public byte[] readFrame() throws IOException {
        int length = in.readInt();
        byte[] frame = ByteBuffer.allocate(4 + length).putInt(length).array();
        in.readFully(frame, 4, length);
        return frame;
    }

    /** Whether something has arrived that was not read. */
    public boolean hasUnread() throws IOException {
        return in.available() > 0;
    }

    public boolean isAtEnd() throws IOException {
        return in.read() < 0;
    }

    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    public static byte[] frame(byte[] envelope, byte... attachment) {
        ByteBuffer frame = ByteBuffer.allocate(8 + envelope.length + attachment.length);
        frame.putInt(4 + envelope.length + attachment.length).putInt(envelope.length);
        return frame.put(envelope).put(attachment).array();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
