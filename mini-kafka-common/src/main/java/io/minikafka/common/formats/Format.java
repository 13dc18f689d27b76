package io.minikafka.common.formats;

import java.util.Map;

/** The parser of one type of schema: a service in mini-kafka-formats.jar. Programs call it through {@link Formats}. */
public interface Format {
    SchemaType type();

    /**
     * May be called by several threads at once.
     *
     * @param references made by this parser, and within their bounds, as the text is
     * @param heap gets what the result retains, apart from the references
     * @throws FormatException if the text is no valid schema
     */
    ParsedSchema parse(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap);
}
