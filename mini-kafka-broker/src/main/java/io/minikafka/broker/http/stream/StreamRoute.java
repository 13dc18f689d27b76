package io.minikafka.broker.http.stream;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.filter.RecordDecoder;
import io.minikafka.broker.filter.RecordSchemas;
import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.http.RouteHandler;
import io.minikafka.broker.http.stream.PartitionTail.Range;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.records.OffsetSearch;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** {@code GET /topics/{t}/stream}. Limits the number of streams of all connections together. */
public final class StreamRoute implements RouteHandler {
    /** Assumed length of an offset in an id, so that the id still fits when the offsets grow. */
    private static final int OFFSET_DIGITS = 13;

    /** What {@code Sec-Fetch-Dest} says for a page inside of another one. */
    private static final Set<String> FRAMES = Set.of("iframe", "frame", "embed", "object", "fencedframe");

    private final Dispatcher dispatcher;
    private final TopicRegistry topics;
    private final HttpConfig config;
    private final LongSupplier nanoTime;
    private final StreamLimiter limiter;
    private final StreamHeap heap = new StreamHeap(HeapBudgets.STREAMS.bytes());
    private Supplier<? extends RecordSchemas> schemas; // null without a registry

    /** Every request for a stream passes {@code dispatcher}, as all other requests for records do. */
    public StreamRoute(Dispatcher dispatcher, TopicRegistry topics, HttpConfig config, LongSupplier nanoTime) {
        this.dispatcher = dispatcher;
        this.topics = topics;
        this.config = config;
        this.nanoTime = nanoTime;
        this.limiter = new StreamLimiter(config.maxStreams());
    }

    /** Searches decode records with these. */
    public StreamRoute withSchemas(Supplier<? extends RecordSchemas> registry) {
        schemas = registry;
        return this;
    }

    /**
     * Refuses links from other sites, and frames. A site could otherwise open hidden frames until {@code http.max.streams} is
     * reached.
     */
    @Override
    public void check(HttpCall call) {
        String site = call.header("Sec-Fetch-Site").orElse("none");
        String destination = call.header("Sec-Fetch-Dest").orElse("");
        if (site.equals("cross-site") || site.equals("same-site")) {
            throw new HttpRefusal(
                    HttpResponseStatus.FORBIDDEN,
                    "Sec-Fetch-Site is \"" + site + "\"; allowed for a stream: same-origin, none");
        }
        if (FRAMES.contains(destination)) {
            throw new HttpRefusal(
                    HttpResponseStatus.FORBIDDEN,
                    "Sec-Fetch-Dest is \"" + destination + "\"; a stream cannot be shown in a frame");
        }
    }

    @Override
    public void handle(HttpCall call) {
        Client client = call.newClient();
        dispatcher.serve(
                client,
                dispatcher.requests().of("stream"),
                Unpooled.EMPTY_BUFFER,
                new StreamResponder(call),
                exchange -> serve(call, exchange));
    }

    private void serve(HttpCall call, Exchange<Runnable> exchange) {
        try {
            StreamRequest request = StreamRequest.of(call);
            OffsetSearch search = new OffsetSearch("stream");
            Runnable finding = () -> {
                search.beginSlice(exchange.client().mayTakeLong());
                exchange.reply(answer(call, exchange.client(), request, search));
            };
            if (request.from().timeMs().isPresent()) {
                dispatcher.offload().run(exchange, Cost.FEW_RECORDS, finding);
            } else {
                finding.run();
            }
        } catch (HttpRefusal e) {
            exchange.reply(() -> call.answer(e.answer()));
        }
    }

    /** Begins the response that a request gets: a stream, or the reason why there is none. */
    private record StreamResponder(HttpCall call) implements Responder<Runnable> {
        @Override
        public Optional<ErrorCode> result(Runnable answer, List<LogRegion> regions) {
            answer.run();
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            call.answer(refusal(failure).answer());
        }

        @Override
        public void none() {
            call.end();
        }
    }

    private Runnable answer(HttpCall call, Client client, StreamRequest request, OffsetSearch search) {
        try {
            Access access = client.access();
            access.require(AclOperation.READ, ResourceType.TOPIC, request.topic());
            Optional<String> topicId = topics.topicId(request.topic());
            if (topicId.isPresent() && !topicId.equals(request.seen().topicId().or(() -> topicId))) {
                return cannotResume(
                        call,
                        request,
                        ErrorCode.INCONSISTENT_TOPIC_ID,
                        "topic " + request.topic() + " was deleted and created again");
            }
            EventId ids = request.forwardedFor().isPresent()
                    ? EventId.NONE
                    : new EventId(Map.of(), topicId, request.from().timeMs());
            if (dispatcher.forwarding() != null && request.forwardedFor().isEmpty()) {
                Map<InetSocketAddress, List<Integer>> leaders =
                        dispatcher.forwarding().otherLeaders(request.topic(), request.partitions());
                if (!leaders.isEmpty()) {
                    return isHead(call) ? headOnly(call) : () -> merge(call, access, request, ids, leaders);
                }
            }
            List<Range> ranges = partitions(access, request).stream()
                    .map(partition -> range(partition, request, search))
                    .toList();
            for (Range range : ranges) {
                Partition read = range.partition();
                if (!request.seen().offsets().isEmpty()
                        && range.from()
                                > Math.max(read.highWatermark(), read.role().epochStartOffset())) {
                    return cannotResume(
                            call,
                            request,
                            ErrorCode.OFFSET_OUT_OF_RANGE,
                            read.id() + " ends before offset " + (range.from() - 1)
                                    + ", so it has lost records or was created again");
                }
            }
            String host = client.host();
            StreamLimiter.Permit permit =
                    limiter.acquire(host, request.forwardedFor().orElse(host));
            return in(permit, call, client, request, ids, ranges);
        } catch (HttpRefusal e) {
            return () -> call.answer(e.answer());
        }
    }

    /** An event and not a status, whose body a browser would hide. */
    private static Runnable cannotResume(HttpCall call, StreamRequest request, ErrorCode code, String why) {
        ByteBuf events = Unpooled.wrappedBuffer(
                StreamEvents.beginning(request.seen().at(request.seen().offsets())),
                StreamEvents.failed(BrokerException.ofElement(
                        code, why + "; connect without " + EventId.HEADER + ", and with from=earliest")));
        return () -> call.answer(HttpAnswer.of(HttpResponseStatus.OK, "text/event-stream", events));
    }

    private void merge(
            HttpCall call,
            Access access,
            StreamRequest request,
            EventId ids,
            Map<InetSocketAddress, List<Integer>> leaders) {
        if (call.channel().isActive()) { // otherwise nobody would end the streams of the leaders
            new MergedStream(
                            call, request, ids, leaders, dispatcher.forwarding().tls(), config.heartbeat())
                    .start(() -> topics.partitionCount(access, AclOperation.READ, request.topic()));
        } else {
            call.end();
        }
    }

    /** A stream that starts releases its permit when it ends; any other answer does so at once. */
    private Runnable in(
            StreamLimiter.Permit permit,
            HttpCall call,
            Client client,
            StreamRequest request,
            EventId ids,
            List<Range> ranges) {
        boolean starts = false;
        try {
            RecordStream stream = new RecordStream(
                    call,
                    client,
                    dispatcher.offload(),
                    config.heartbeat(),
                    bytes -> dispatcher.sent(client, bytes),
                    permit::release);
            List<PartitionTail> tails = tails(client.access(), request, ranges, stream);
            if (!request.seen().offsets().isEmpty() && tails.stream().allMatch(PartitionTail::isDone)) {
                // This status tells a browser not to reconnect.
                return () -> call.answer(HttpAnswer.empty(HttpResponseStatus.NO_CONTENT));
            }
            if (isHead(call)) {
                return headOnly(call);
            }
            starts = true;
            return () -> {
                if (!client.isOpen()) {
                    permit.release();
                    call.end();
                    return;
                }
                call.attach(stream);

                stream.start(new StreamReader(
                        tails,
                        first ->
                                tails(client.access(), request, added(client.access(), request.topic(), first), stream),
                        request,
                        ids,
                        request.isSearch() || request.decode()
                                ? new StreamFilter(request, RecordDecoder.of(schemas, client::access))
                                : null,
                        nanoTime,
                        config.requestTimeout()));
                permit.started(() -> call.onLoop(stream::drain));
                if (call.isDraining()) { // the broker has begun to stop during the search
                    stream.drain();
                }
            };
        } finally {
            if (!starts) {
                permit.release();
            }
        }
    }

    private static boolean isHead(HttpCall call) {
        return call.head().method().equals(HttpMethod.HEAD);
    }

    private static Runnable headOnly(HttpCall call) {
        return () -> call.answer(HttpAnswer.text(HttpResponseStatus.OK, "text/event-stream", ""));
    }

    private List<Partition> partitions(Access access, StreamRequest request) {
        int count = topics.partitionCount(access, AclOperation.READ, request.topic());
        if (request.partitions().isEmpty()) {
            requireIdThatFits(count);
        }
        IntStream numbers = request.partitions().isPresent()
                ? request.partitions().get().stream().mapToInt(Integer::intValue)
                : IntStream.range(0, Math.max(1, count)); // partition 0 of an unknown topic gives the right error
        return numbers.mapToObj(number ->
                        topics.partition(access, AclOperation.READ, new TopicPartition(request.topic(), number)))
                .toList();
    }

    /** The client sends the id back in a header, which needs room for other headers, too. */
    private void requireIdThatFits(int partitions) {
        int allowed = config.maxHeaderBytes() / 4 * 3;
        long longest = (long) partitions * (String.valueOf(partitions - 1).length() + 1 + OFFSET_DIGITS + 1);
        if (longest > allowed) {
            throw HttpRefusal.badRequest(
                    "the topic has " + partitions + " partitions, whose id for Last-Event-ID may get "
                            + longest + " bytes long; allowed: " + allowed
                            + ", three quarters of http.max.header.bytes; ask for one partition");
        }
    }

    private List<PartitionTail> tails(Access access, StreamRequest request, List<Range> ranges, RecordStream stream) {
        return ranges.stream()
                .map(range -> new PartitionTail(access, topics, heap, range, request.isolation(), stream::wake))
                .toList();
    }

    /** All records of the partitions from {@code first} on. If another broker leads one, the stream ends and its client resumes it. */
    private List<Range> added(Access access, String topic, int first) {
        return IntStream.range(first, topics.partitionCount(access, AclOperation.READ, topic))
                .mapToObj(number ->
                        new Range(topics.partition(access, AclOperation.READ, topic, number), 0, Long.MAX_VALUE))
                .toList();
    }

    private static Range range(Partition partition, StreamRequest request, OffsetSearch search) {
        partition.requireInService();
        return new Range(partition, first(request, partition, search), end(request, partition, search));
    }

    /** A partition that the id of a resumed stream lacks was added since. The stream reports deleted records as a gap. */
    private static long first(StreamRequest request, Partition partition, OffsetSearch search) {
        Map<Integer, Long> seen = request.seen().offsets();
        return seen.isEmpty()
                ? request.from().in(partition, request.isolation(), search)
                : seen.getOrDefault(partition.id().partition(), -1L) + 1;
    }

    /** The current end includes the records that an open transaction holds back. The stream waits for them. */
    private static long end(StreamRequest request, Partition partition, OffsetSearch search) {
        if (!request.readsToEnd()) {
            return request.until().map(StreamStart::number).orElse(Long.MAX_VALUE);
        }
        return request.until()
                .filter(until -> until.timeMs().isEmpty()) // even the last record may be older
                .map(until -> until.in(partition, IsolationLevel.READ_UNCOMMITTED, search))
                .orElseGet(() -> partition.latestOffset(IsolationLevel.READ_UNCOMMITTED));
    }

    static HttpRefusal refusal(BrokerException e) {
        HttpResponseStatus status = switch (e.code()) {
            case UNKNOWN_TOPIC_OR_PARTITION -> HttpResponseStatus.NOT_FOUND;
            case TOPIC_AUTHORIZATION_FAILED -> HttpResponseStatus.FORBIDDEN;
            case MESSAGE_TOO_LARGE ->
                HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE; // too many compressed batches to find offsets by time
            case KAFKA_STORAGE_ERROR, OFFSET_NOT_AVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            default -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
        return new HttpRefusal(status, e.getMessage());
    }
}
