package io.minikafka.it.bucket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Passes requests on to an S3 store on loopback, or spoils them. It keeps their header {@code Host}, which the signature covers. */
final class FaultyStoreProxy implements AutoCloseable {
    private final URI store;
    private final HttpServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Function<String, Fault> rule = request -> Fault.NONE;

    enum Fault {
        NONE,
        SLOW_DOWN,
        INTERNAL_ERROR,
        /** The store executes the request, but the connection ends in the body of the response, or before one that has none. */
        CUT
    }

    private FaultyStoreProxy(URI store, HttpServer server) {
        this.store = store;
        this.server = server;
    }

    static FaultyStoreProxy start(URI store) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        FaultyStoreProxy proxy = new FaultyStoreProxy(store, server);
        server.createContext("/", proxy::serve);
        server.setExecutor(Thread::startVirtualThread); // a request that the store delays must not delay the others
        server.start();
        return proxy;
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** {@code next} gets each request as {@code METHOD PATH?QUERY}. */
    void inject(Function<String, Fault> next) {
        requests.clear();
        rule = next;
    }

    /** Those since the last {@link #inject}. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        byte[] body = exchange.getRequestBody().readAllBytes();
        requests.add(request);
        Fault fault = rule.apply(request);
        String response = switch (fault) {
            case SLOW_DOWN -> "HTTP/1.0 503\r\n\r\n<Error><Code>SlowDown</Code></Error>";
            case INTERNAL_ERROR -> "HTTP/1.0 500\r\n\r\n<Error><Code>InternalError</Code></Error>";
            case NONE, CUT -> forward(request, exchange.getRequestHeaders(), body);
        };
        byte[] content = response.substring(response.indexOf("\r\n\r\n") + 4).getBytes(ISO_8859_1);
        int status = Integer.parseInt(response.split("\\s", 3)[1]);
        if (content.length > 0) {
            exchange.sendResponseHeaders(status, content.length);
            exchange.getResponseBody().write(content, 0, fault == Fault.CUT ? content.length / 2 : content.length);
            exchange.getResponseBody().flush();
        } else if (fault != Fault.CUT) {
            exchange.sendResponseHeaders(status, -1);
        }
        if (fault == Fault.CUT) {
            throw new IOException("the server closes the connection of a handler that throws");
        }
        exchange.close();
    }

    /** With HTTP 1.0, the response has no chunks, and ends with the connection. */
    private String forward(String request, Map<String, List<String>> headers, byte[] body) throws IOException {
        StringBuilder head = new StringBuilder(request + " HTTP/1.0\r\n");
        headers.forEach((name, values) -> {
            if (!name.equalsIgnoreCase("Connection")) {
                head.append(name).append(": ").append(String.join(",", values)).append("\r\n");
            }
        });
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), store.getPort())) {
            // The store refuses a conditional PUT after its head. A body that came later would reset the connection.
            socket.getOutputStream().write((head + "\r\n" + new String(body, ISO_8859_1)).getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
