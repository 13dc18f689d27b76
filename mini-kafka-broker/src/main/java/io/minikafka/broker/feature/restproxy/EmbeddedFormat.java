package io.minikafka.broker.feature.restproxy;

import io.minikafka.broker.http.HttpRefusal;
import java.util.Locale;

/** How keys and values are written in a request. A page of another site cannot send these content types without asking first. */
enum EmbeddedFormat {
    /** Any JSON value, which is stored as JSON text. */
    JSON("application/vnd.kafka.json.v2+json"),
    /** A string with the bytes in Base64. */
    BINARY("application/vnd.kafka.binary.v2+json");

    static final String WITHOUT_SCHEMAS =
            "serialize records that have a schema in the client and send them as " + BINARY.contentType;

    private final String contentType;

    EmbeddedFormat(String contentType) {
        this.contentType = contentType;
    }

    /** @throws HttpRefusal 415 for another content type, or for a compressed body */
    static EmbeddedFormat of(String type, String encoding) {
        if (!encoding.equalsIgnoreCase("identity")) {
            throw unsupported("Content-Encoding", encoding, "identity; send the body uncompressed");
        }
        String withoutParameters = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        for (EmbeddedFormat format : values()) {
            if (format.contentType.equals(withoutParameters)) {
                return format;
            }
        }
        boolean hasSchemas = withoutParameters.matches("application/vnd\\.kafka\\.(avro|protobuf|jsonschema)\\..*");
        throw unsupported(
                "Content-Type",
                type,
                JSON.contentType + ", " + BINARY.contentType + (hasSchemas ? "; " + WITHOUT_SCHEMAS : ""));
    }

    private static HttpRefusal unsupported(String header, String value, String allowed) {
        return HttpRefusal.ofCode(415, header + " is \"" + HttpRefusal.shortened(value) + "\"; allowed: " + allowed);
    }
}
