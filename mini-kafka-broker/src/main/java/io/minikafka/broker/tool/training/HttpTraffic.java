package io.minikafka.broker.tool.training;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;

/** What scripts, health checks and Prometheus send. */
final class HttpTraffic {
    static final String TOPIC = "http";

    private static final String PARTITION = "'topic':'" + TOPIC + "','partition':0";

    private final JsonCalls calls = new JsonCalls();
    private final InetSocketAddress broker;

    private int written;

    HttpTraffic(InetSocketAddress broker) {
        this.broker = broker;
    }

    void writeAndRead() throws IOException {
        call("produce", "'partitions':[{" + PARTITION + ",'records':[{'key':'key','value':'value'}]}]");
        call("fetch", "'format':'json','partitions':[{" + PARTITION + ",'offset':" + written++ + "}]");
    }

    void monitor() throws IOException {
        read(open("/health/ready"));
        read(open("/metrics"));
    }

    private void call(String method, String params) throws IOException {
        URLConnection post = open("/rpc");
        post.setRequestProperty("Content-Type", "application/json");
        post.setDoOutput(true);
        try (OutputStream body = post.getOutputStream()) {
            body.write(calls.request(method, params));
        }
        byte[] response = read(post);
        JsonCalls.response(response, 0, response.length);
    }

    private URLConnection open(String path) throws IOException {
        try {
            URI address =
                    new URI("http", null, broker.getAddress().getHostAddress(), broker.getPort(), path, null, null);
            URLConnection connection = address.toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(FrameSocket.TIMEOUT_MS);
            return connection;
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private static byte[] read(URLConnection connection) throws IOException {
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes();
        }
    }
}
