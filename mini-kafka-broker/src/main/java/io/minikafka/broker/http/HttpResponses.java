package io.minikafka.broker.http;

import io.minikafka.broker.request.RequestLog;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes the responses of one connection. On its event loop. */
record HttpResponses(Channel channel, InstantSource clock) {
    /** Records may contain scripts that somebody wrote to attack the console. This policy keeps browsers from running them. */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                    + " object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    /** Lets the client send the body. */
    void goOn() {
        channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    /** Writes a whole response, which leaves with the next flush. Takes ownership of the body. */
    void write(HttpCall call, HttpAnswer answer, boolean keepAlive) {
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, answer.status(), answer.body());
        addHeaders(response, answer, call, keepAlive);
        if (answer.status().code() != HttpResponseStatus.NO_CONTENT.code()) {
            HttpUtil.setContentLength(response, answer.body().readableBytes());
        }
        channel.write(response, channel.voidPromise());
    }

    /** Writes the head of a response of unknown length. HTTP/1.0 has no chunks, so there the response ends with the connection. */
    void begin(HttpCall call, HttpAnswer head, boolean keepAlive) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, head.status());
        addHeaders(response, head, call, keepAlive);
        if (!call.isHttp10()) {
            response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, "chunked");
        }
        channel.write(response, channel.voidPromise());
    }

    /** Continues that response. Takes ownership of {@code part}. */
    void write(ByteBuf part) {
        channel.write(new DefaultHttpContent(part), channel.voidPromise());
    }

    void end() {
        channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    private void addHeaders(HttpResponse response, HttpAnswer answer, HttpCall call, boolean keepAlive) {
        if (RequestLog.isOn()) {
            RequestLog.response(channel, call.title() + " " + answer.status());
        }
        answer.headers().forEach((name, value) -> response.headers().set(name, value));
        addCommonHeaders(response.headers());
        HttpUtil.setKeepAlive(response.headers(), call.head().protocolVersion(), keepAlive);
    }

    /** The headers of every response. They allow only scripts of this broker, and keep other sites from showing its pages. */
    private void addCommonHeaders(HttpHeaders headers) {
        headers.set(HttpHeaderNames.DATE, DATE.format(clock.instant()));
        headers.set(HttpHeaderNames.CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
    }
}
