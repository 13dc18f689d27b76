package io.minikafka.broker.http.stream;

import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpLogins;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.ClientTls;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringEncoder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The part of a {@link MergedStream} that one broker sends: the events of the partitions that it leads.
 *
 * <p>Threads: the event loop of the client's connection.
 */
final class LeaderEvents implements EventSource.Listener {
    private final MergedStream stream;
    private final StreamRequest request;
    private final InetSocketAddress broker;
    private final List<Integer> partitions;
    private final List<ServerEvent> early = new ArrayList<>(); // what comes before all brokers have begun
    private EventSource source; // null before open
    private JsonObject summary = JsonObject.EMPTY; // the newest one
    private boolean begun;
    private boolean complete;
    private boolean endedEarly;

    LeaderEvents(MergedStream stream, StreamRequest request, InetSocketAddress broker, List<Integer> partitions) {
        this.stream = stream;
        this.request = request;
        this.broker = broker;
        this.partitions = partitions;
    }

    /** @param silence after which the broker is taken for dead */
    void open(HttpCall call, Optional<ClientTls> tls, Duration silence) {
        Map<String, String> headers = new HashMap<>();
        headers.put(StreamRequest.FORWARDED, ClientKey.hostOf(call.channel().remoteAddress()));
        if (!request.seen().offsets().isEmpty()) {
            headers.put(EventId.HEADER, EventId.NONE.at(request.seen().offsets()));
        }
        call.header(HttpHeaderNames.USER_AGENT).ifPresent(agent -> headers.put("User-Agent", agent));
        if (tls.isPresent()) {
            headers.put(
                    HttpLogins.FORWARDED_USER,
                    HttpLogins.forwarded(call.newClient().access()));
        }
        source = new EventSource(call.channel(), broker, tls, silence, this);
        source.get(target(call), headers);
    }

    /** The client's request, for the partitions of this broker. */
    private String target(HttpCall call) {
        QueryStringEncoder target = new QueryStringEncoder(call.rawPath());
        Map<String, String> query = new HashMap<>();
        call.query().forEach((name, values) -> query.put(name, values.get(0)));
        query.put("partition", partitions.stream().map(String::valueOf).collect(Collectors.joining(",")));
        request.from()
                .timeMs()
                .ifPresent(ms -> query.put("from", Instant.ofEpochMilli(ms).toString()));
        query.forEach(target::addParam);
        return target.toString();
    }

    /** Whether it is known that there is a stream, and from where. */
    boolean hasBegun() {
        return begun;
    }

    /** Whether the broker has sent all that was asked for. */
    boolean isComplete() {
        return complete;
    }

    JsonObject summary() {
        return summary;
    }

    void read(boolean wanted) {
        source.read(wanted);
    }

    void close() {
        early.clear();
        if (source != null) {
            source.close();
        }
    }

    @Override
    public void refused(HttpResponseStatus status, String body) {
        if (stream.isOver()) {
            return;
        }
        if (status.equals(HttpResponseStatus.NO_CONTENT)) {
            complete = true;
            begun = true;
            Map<Integer, Long> offsets = new HashMap<>();
            partitions.forEach(
                    partition -> offsets.put(partition, request.seen().offsets().getOrDefault(partition, -1L)));
            stream.begun(offsets);
        } else {
            stream.answer(HttpAnswer.text(status, HttpAnswer.JSON, body));
        }
    }

    @Override
    public void event(ByteBuf bytes) {
        if (stream.isOver()) {
            return;
        }
        ServerEvent event = ServerEvent.read(bytes);
        if (!begun) {
            begun = true;
            source.read(false); // until all have begun
            stream.begun(event.offsets());
        } else if (stream.hasBegun()) {
            pass(event);
        } else {
            early.add(event.copy());
        }
    }

    /** All brokers have begun. */
    void passEarly() {
        List<ServerEvent> events = List.copyOf(early);
        early.clear();
        for (ServerEvent event : events) {
            if (!stream.isOver()) {
                pass(event);
            }
        }
        if (endedEarly) {
            ended();
        }
    }

    private void pass(ServerEvent event) {
        if (event.type().equals("progress") || event.type().equals("end")) {
            summary = event.json();
            complete = event.type().equals("end");
        }
        stream.pass(event);
    }

    @Override
    public void paused() {
        stream.paused();
    }

    @Override
    public void ended() {
        if (stream.isOver() || complete) {
            return;
        }
        if (stream.hasBegun()) {
            stream.end();
        } else if (begun) {
            endedEarly = true; // it may have sent all
        } else {
            stream.answer(HttpRefusal.busy("the broker at " + broker + " does not answer, which leads partitions "
                            + partitions + " of " + request.topic())
                    .answer());
        }
    }
}
