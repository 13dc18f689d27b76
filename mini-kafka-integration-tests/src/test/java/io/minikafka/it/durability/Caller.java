package io.minikafka.it.durability;

import static io.minikafka.it.durability.Call.kafka;
import static io.minikafka.it.durability.Call.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.broker.simulation.runtime.SimulatedThread;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A client of simulated brokers, for both protocols. */
final class Caller {
    static final String PASSWORD = "a password for tests";

    private static final List<Call> RPC_LOGIN =
            List.of(rpc("authenticate", "{user:'admin',password:'" + PASSWORD + "'}"));
    private static final List<Call> KAFKA_LOGIN = List.of(
            kafka("SaslHandshake", 1, "{mechanism:'PLAIN'}"),
            kafka(
                    "SaslAuthenticate",
                    2,
                    "{authBytes:'"
                            + Base64.getEncoder()
                                    .encodeToString(("\0admin\0" + PASSWORD).getBytes(StandardCharsets.UTF_8))
                            + "'}"));
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final int ATTEMPTS = 300;
    private static final int PAUSE_MS = 100;
    private static final int TIMEOUT_SECONDS = 90;

    private final Scheduler scheduler;
    private final SimulatedThread loop;
    private final List<Integer> brokers;
    private final boolean logsIn;
    private final Map<Integer, Channel> rpcChannels = new HashMap<>();
    private final Map<Integer, Channel> kafkaChannels = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();

    Caller(SimulatedProcess outside, List<Integer> brokers, boolean logsIn) {
        this.logsIn = logsIn;
        this.scheduler = outside.scheduler();
        this.loop = outside.newThread();
        this.brokers = brokers;
    }

    /** Tries one broker after the other until there is no retriable error, and returns at the moment of that response. */
    JsonNode call(Call call) {
        int drawn = scheduler.random().nextInt(brokers.size());
        int first = call.params().contains("untilDisconnect") ? 0 : drawn; // its locks belong to one connection
        for (int attempt = 0; ; attempt++) {
            JsonNode response = ask(connect(call, brokers.get((first + attempt) % brokers.size())), call);
            List<ErrorCode> errors = errorsIn(response);
            if (errors.isEmpty() && response.toString().contains(call.awaited())) {
                remember(response);
                return response;
            }
            if (attempt == ATTEMPTS || !errors.stream().allMatch(ErrorCode::retriable)) {
                throw new AssertionError(call + " has failed: " + response);
            }
            scheduler.sleep(PAUSE_MS);
        }
    }

    /** Sends all requests on one connection to the single broker before it waits for their responses, which must have no error. */
    void callAtOnce(List<Call> calls) {
        Channel channel = connect(calls.getFirst(), brokers.getFirst());
        calls.forEach(call -> send(channel, call));
        for (Call call : calls) {
            JsonNode response = response(channel, call);
            if (!errorsIn(response).isEmpty()) {
                throw new AssertionError(call + " has failed: " + response);
            }
            remember(response);
        }
    }

    /** Does not wait for the response. */
    void tell(Call call) {
        send(connect(call, scheduler.oneOf(brokers)), call);
    }

    /** The latest field of this name in any response. */
    String latest(String field) {
        return variables.get(field);
    }

    private static List<ErrorCode> errorsIn(JsonNode response) {
        return Stream.of(
                        response.findValues("error").stream().map(error -> error.path("code")),
                        response.findValues("errorCode").stream(),
                        response.findValues("partitionErrorCode").stream(),
                        response.findValues("acknowledgeErrorCode").stream())
                .flatMap(codes -> codes)
                .filter(code -> code.asInt() != 0)
                .map(code -> ErrorCode.of(code.asInt()))
                .toList();
    }

    private void remember(JsonNode node) {
        node.properties().stream()
                .filter(field -> field.getValue().isValueNode())
                .forEach(field -> variables.put(field.getKey(), field.getValue().asText()));
        node.forEach(this::remember);
    }

    private Channel connect(Call call, int broker) {
        Map<Integer, Channel> open = call.isKafka() ? kafkaChannels : rpcChannels;
        if (open.containsKey(broker) && open.get(broker).isActive()) {
            return open.get(broker);
        }
        Channel channel = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(new Reader())
                .connect(Network.address(broker))
                .awaitUninterruptibly()
                .channel();
        open.put(broker, channel);
        if (logsIn) {
            (call.isKafka() ? KAFKA_LOGIN : RPC_LOGIN).forEach(step -> ask(channel, step));
        }
        return channel;
    }

    private void send(Channel channel, Call call) {
        String params =
                VARIABLE.matcher(call.params()).replaceAll(name -> Matcher.quoteReplacement(latest(name.group(1))));
        try {
            ByteBuffer frame = call.isKafka() ? KafkaFrames.request(call, params) : rpcRequest(call, params);
            channel.writeAndFlush(Unpooled.buffer().writeInt(frame.remaining()).writeBytes(frame));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ByteBuffer rpcRequest(Call call, String params) throws IOException {
        ObjectNode request = RawClient.JSON.createObjectNode();
        request.put("jsonrpc", "2.0").put("id", 1).put("method", call.name());
        request.set("params", ((ObjectNode) RawClient.JSON.readTree(params)).put("forward", true));
        byte[] envelope = RawClient.JSON.writeValueAsBytes(request);
        return ByteBuffer.allocate(Integer.BYTES + envelope.length)
                .putInt(envelope.length)
                .put(envelope)
                .flip();
    }

    private JsonNode ask(Channel channel, Call call) {
        channel.pipeline().get(Reader.class).frames.clear();
        send(channel, call);
        return response(channel, call);
    }

    private JsonNode response(Channel channel, Call call) {
        Reader reader = channel.pipeline().get(Reader.class);
        if (!scheduler.await(() -> !reader.frames.isEmpty(), TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(call + " gets no response");
        }
        ByteBuffer frame = reader.frames.remove();
        if (call.isKafka()) {
            return KafkaFrames.response(call, frame);
        }
        try {
            JsonNode response =
                    RawClient.JSON.readTree(frame.array(), frame.arrayOffset() + Integer.BYTES, frame.getInt());
            return response.has("result") ? response.get("result") : response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Reader extends SimpleChannelInboundHandler<ByteBuf> {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final Queue<ByteBuffer> frames = new ArrayDeque<>(); // without their lengths

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            received.writeBytes(ByteBufUtil.getBytes(bytes));
            ByteBuffer all = ByteBuffer.wrap(received.toByteArray());
            while (all.remaining() >= Integer.BYTES && all.remaining() >= Integer.BYTES + all.getInt(all.position())) {
                byte[] frame = new byte[all.getInt()];
                all.get(frame);
                frames.add(ByteBuffer.wrap(frame));
            }
            received.reset();
            received.write(all.array(), all.position(), all.remaining());
        }
    }
}
