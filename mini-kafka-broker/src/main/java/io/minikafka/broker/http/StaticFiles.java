package io.minikafka.broker.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Serves files from one folder of the broker's jar. The type of the file must be known, and the path may have only plain names,
 * so that it cannot leave the folder.
 */
final class StaticFiles implements RouteHandler {
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_@-][A-Za-z0-9._@-]*");
    private static final String INDEX = "index.html";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "mjs", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "json", "application/json",
            "map", "application/json",
            "svg", "image/svg+xml",
            "png", "image/png",
            "ico", "image/x-icon",
            "woff2", "font/woff2");

    /** The browser asks each time whether the file has changed, as it may with another version of the broker. */
    static final String REVALIDATED = "no-cache";

    /** The file never changes, because its path contains the version. */
    static final String IMMUTABLE = "public, max-age=31536000, immutable";

    private final String folder;
    private final String cacheControl;
    private final Map<String, SoftReference<byte[]>> contents = new ConcurrentHashMap<>(); // as long as there is memory

    /** @param folder a resource path that ends with a slash but does not start with one */
    StaticFiles(String folder, String cacheControl) {
        this.folder = folder;
        this.cacheControl = cacheControl;
    }

    @Override
    public void handle(HttpCall call) {
        serve(call, call.variable().isEmpty() ? INDEX : call.variable());
    }

    /** Answers with the file at {@code path}, below the folder. */
    void serve(HttpCall call, String path) {
        String type = typeOf(path).orElseThrow(() -> HttpRefusal.notFound(call.path()));
        byte[] content = contentOf(path).orElseThrow(() -> HttpRefusal.notFound(call.path()));
        String etag = etag(content);
        boolean known = call.header(HttpHeaderNames.IF_NONE_MATCH)
                .filter(tags -> tags.contains(etag))
                .isPresent();
        HttpAnswer answer = known
                ? HttpAnswer.empty(HttpResponseStatus.NOT_MODIFIED)
                : HttpAnswer.of(HttpResponseStatus.OK, type, Unpooled.wrappedBuffer(content));
        call.answer(answer.with(HttpHeaderNames.ETAG, etag).with(HttpHeaderNames.CACHE_CONTROL, cacheControl));
    }

    private static Optional<String> typeOf(String path) {
        int dot = path.lastIndexOf('.');
        return isPlain(path) && dot > path.lastIndexOf('/')
                ? Optional.ofNullable(TYPES.get(path.substring(dot + 1)))
                : Optional.empty();
    }

    /** Checks name by name: one expression for the whole path could overflow the stack with thousands of names. */
    private static boolean isPlain(String path) {
        return Arrays.stream(path.split("/", -1)).allMatch(PLAIN_NAME.asMatchPredicate());
    }

    private Optional<byte[]> contentOf(String path) {
        Optional<byte[]> content = Optional.ofNullable(contents.get(path)).map(SoftReference::get);
        if (content.isEmpty()) {
            content = read(path);
            content.ifPresent(bytes -> contents.put(path, new SoftReference<>(bytes)));
        }
        return content;
    }

    private Optional<byte[]> read(String path) {
        try (InputStream in = StaticFiles.class.getClassLoader().getResourceAsStream(folder + path)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + folder + path + " out of the jar", e);
        }
    }

    /** Length and checksum tell versions of a file apart. */
    private static String etag(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content, 0, content.length);
        return "\"" + Integer.toHexString(content.length) + "-" + Long.toHexString(checksum.getValue()) + "\"";
    }
}
