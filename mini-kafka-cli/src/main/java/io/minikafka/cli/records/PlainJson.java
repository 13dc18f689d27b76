package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Recognizes a key or value that is a JSON object or array without a schema. The limits keep an export readable for tools such as jq. */
final class PlainJson {
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 100;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private PlainJson() {}

    /** Looks only at the length and the first character. Takes null. */
    static boolean mayBe(byte[] bytes) {
        if (bytes != null && bytes.length <= MAX_BYTES) {
            for (byte next : bytes) {
                if (!Character.isWhitespace(next)) {
                    return next == '{' || next == '[';
                }
            }
        }
        return false;
    }

    /** The JSON on one line, with each number as it is written. Takes null. */
    static Optional<byte[]> compact(byte[] bytes) {
        if (!mayBe(bytes)) {
            return Optional.empty();
        }
        Optional<byte[]> quick = SimpleJson.withoutWhiteSpace(bytes, MAX_DEPTH);
        return quick.isPresent() ? quick : rewritten(bytes).map(json -> json.getBytes(StandardCharsets.UTF_8));
    }

    /** As {@link #compact}, for any JSON. */
    static Optional<String> rewritten(byte[] bytes) {
        if (!UserText.isUtf8Text(bytes)) {
            return Optional.empty();
        }
        StringWriter text = new StringWriter(bytes.length);
        try (JsonParser in = FACTORY.createParser(new String(bytes, StandardCharsets.UTF_8));
                JsonGenerator out = FACTORY.createGenerator(text)) {
            do {
                in.nextToken();
                copyToken(in, out);
            } while (!in.getParsingContext().inRoot());
            out.flush();
            return in.nextToken() == null
                    ? Optional.of(text.toString()).filter(StandardCharsets.UTF_8.newEncoder()::canEncode)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Copies the current token. A number stays as it is written. */
    static void copyToken(JsonParser from, JsonGenerator to) throws IOException {
        if (from.currentToken().isNumeric()) {
            to.writeNumber(from.getText());
        } else {
            to.copyCurrentEvent(from);
        }
    }

    /** Whether the bytes have this compact form. */
    static boolean isSame(byte[] bytes, byte[] compact) {
        return Arrays.equals(bytes, compact)
                || compact(bytes).filter(json -> Arrays.equals(json, compact)).isPresent();
    }
}
