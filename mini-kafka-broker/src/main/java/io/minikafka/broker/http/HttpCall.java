package io.minikafka.broker.http;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.common.rpc.GrowingBuffer;
import io.minikafka.common.rpc.ReceiveMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its response. Owns the body of the request.
 *
 * <p>Threads: the connection's event loop. {@link #answer} and {@link #onLoop} may be called from any thread.
 */
public final class HttpCall {
    private static final Logger LOG = LoggerFactory.getLogger(HttpCall.class);

    /** Thousands of connections may have a small request. */
    private static final int MAX_UNCOUNTED_BYTES = 4 << 10;

    private final HttpConnection connection;
    private final HttpRequest head;
    private final QueryStringDecoder target;
    private RouteMatch route; // null until the router has found it
    private GrowingBuffer arriving; // null unless a part of the body has arrived
    private ByteBuf body = Unpooled.EMPTY_BUFFER; // once it is complete
    private boolean received;
    private Ongoing ongoing;
    private boolean logsIn;
    private Sender sender; // null unless he had to log in

    /** @throws HttpRefusal if the request target is malformed */
    HttpCall(HttpConnection connection, HttpRequest head) {
        this.connection = connection;
        this.head = head;
        this.target = new QueryStringDecoder(RequestTarget.pathAndQuery(head.uri()));
    }

    /** Represents a request that could not be parsed. */
    static HttpCall unreadable(HttpConnection connection) {
        return new HttpCall(connection, new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"));
    }

    public HttpRequest head() {
        return head;
    }

    /**
     * The value of a header; empty if it is absent.
     *
     * @throws HttpRefusal if the header occurs more than once
     */
    public Optional<String> header(CharSequence name) {
        List<String> values = head.headers().getAll(name);
        if (values.size() > 1) {
            throw HttpRefusal.badRequest("there are " + values.size() + " headers " + name + "; allowed: one");
        }
        return values.stream().findFirst();
    }

    /** The decoded path. */
    public String path() {
        try {
            return target.path();
        } catch (IllegalArgumentException e) {
            throw HttpRefusal.badRequest("the path cannot be decoded: " + e.getMessage());
        }
    }

    /** The path before decoding, so that an encoded slash is no separator. */
    public String rawPath() {
        return target.rawPath();
    }

    /** The feature's REST API that serves the call; empty if the routing table of the core applies. */
    Optional<HttpApi> api() {
        return connection.apiOf(this);
    }

    /** The decoded query parameters. */
    public Map<String, List<String>> query() {
        try {
            return target.parameters();
        } catch (IllegalArgumentException e) {
            throw HttpRefusal.badRequest("the query cannot be decoded: " + e.getMessage());
        }
    }

    void routeTo(RouteMatch found) {
        route = found;
    }

    RouteMatch route() {
        return route;
    }

    /** The value of the variable part of the path. */
    public String variable() {
        return route.variable();
    }

    /** Lends the body, or what has arrived of it, until the call is answered. Empty if the request has none. */
    public ByteBuf body() {
        return arriving == null ? body : arriving.bytes();
    }

    /**
     * Copies {@code part}, because keeping many small buffers would take more memory than their content. A small body does not wait
     * for memory, and neither do small requests in other protocols.
     */
    void addToBody(ByteBuf part, int maxLength, ReceiveMemory memory) {
        if (arriving == null) {
            long announced = HttpUtil.getContentLength(head, (long) maxLength);
            if (announced <= MAX_UNCOUNTED_BYTES) {
                if (!body.isReadable()) {
                    body = Unpooled.buffer((int) announced);
                }
                body.writeBytes(part);
                return;
            }
            arriving = new GrowingBuffer(
                    connection.channel().alloc(), memory, Math.toIntExact(announced), part.readableBytes());
        }
        arriving.add(part, part.readableBytes());
        arriving.makeRoom();
    }

    void received() {
        received = true;
        if (arriving != null) {
            body = arriving.complete();
            arriving = null;
        }
    }

    /** Whether the whole request has arrived. */
    boolean isReceived() {
        return received;
    }

    /** Notifies {@code what} of changes of the connection until the call is answered. */
    public void attach(Ongoing what) {
        ongoing = what;
    }

    Optional<Ongoing> ongoing() {
        return Optional.ofNullable(ongoing);
    }

    public Channel channel() {
        return connection.channel();
    }

    /** Whether another broker passes it on. */
    boolean isFromBroker() {
        return connection.isFromBroker();
    }

    /** How clients log in at the listener that has received it. */
    SaslConfig sasl() {
        return connection.sasl();
    }

    /** Represents the client of this request. */
    public Client newClient() {
        Client client = connection.newClient();
        header(HttpHeaderNames.USER_AGENT).ifPresent(agent -> client.named(ClientName.ofId(agent)));
        if (sender != null) {
            client.loggedIn(sender.access());
        }
        return client;
    }

    /** Whether it is being checked who sends the request. */
    boolean logsIn() {
        return logsIn;
    }

    void beginLogin() {
        logsIn = true;
    }

    /** Ends the login with the sender that the headers of the request have proved. */
    void endLogin(Sender proved) {
        logsIn = false;
        sender = proved;
    }

    /** Empty if the request needed no login. */
    Optional<Sender> sender() {
        return Optional.ofNullable(sender);
    }

    /** Whether the answer may go on, after some time. */
    public boolean isLoginValid() {
        return sender == null || sender.isValid().getAsBoolean();
    }

    public boolean isDraining() {
        return connection.isDraining();
    }

    public void onLoop(Runnable task) {
        connection.onLoop(task);
    }

    /** Sends the response. Later responses are ignored. Takes ownership of the body. */
    public void answer(HttpAnswer answer) {
        connection.onLoop(answer.body().readableBytes(), () -> connection.answer(this, answer));
    }

    /**
     * Sends the response that {@code building} returns or refuses with, or 500 if it fails. Callbacks use this method, because nobody catches
     * their exceptions. If even the 500 cannot be built, the connection is closed.
     */
    void answerWith(Supplier<HttpAnswer> building) {
        try {
            answer(built(building));
        } catch (Throwable t) { // such as an OutOfMemoryError; the client must not wait for ever
            channel().close();
            LOG.error("{} could not be answered", this, t);
        }
    }

    private HttpAnswer built(Supplier<HttpAnswer> building) {
        try {
            return building.get();
        } catch (HttpRefusal e) {
            return e.answer(this);
        } catch (Throwable t) {
            LOG.error("The answer to {} could not be built", this, t);
            return HttpRefusal.internal(t).answer(this);
        }
    }

    /** Sends the head of a response of unknown length. {@link #writeBody} and {@link #end} continue it. */
    public void begin(HttpAnswer head) {
        connection.begin(this, head.with("X-Accel-Buffering", "no")); // or nginx holds the parts back
    }

    /** Takes ownership of {@code part}. {@link #flush} sends it. */
    public void writeBody(ByteBuf part) {
        connection.writeBody(part);
    }

    public void flush() {
        connection.channel().flush();
    }

    /** Ends the response after {@link #begin}. Also called when the client has disconnected. */
    public void end() {
        connection.end(this);
    }

    void release() {
        if (arriving != null) {
            arriving.close();
            arriving = null;
        }
        body.release();
        body = Unpooled.EMPTY_BUFFER;
    }

    boolean isHttp10() {
        return head.protocolVersion().minorVersion() == 0;
    }

    /** The beginning of its lines in the request log. The query may have secrets. */
    String title() {
        return "http " + head.method() + " " + HttpRefusal.shortened(rawPath());
    }

    @Override
    public String toString() {
        return head.method() + " " + HttpRefusal.shortened(rawPath()) + " of "
                + channel().remoteAddress();
    }

    boolean hasBodyAhead() {
        String length = head.headers().get(HttpHeaderNames.CONTENT_LENGTH, "0");
        return head.headers().contains(HttpHeaderNames.TRANSFER_ENCODING) || !length.equals("0");
    }
}
