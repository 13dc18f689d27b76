package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvOutput;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.text.UserText;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One part of a record, ready to be printed.
 *
 * @param bytes null if there is no value
 * @param isLiteral whether it is a number or a boolean of JSON
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Cell(byte[] bytes, boolean isLiteral) {
    static final Cell NONE = new Cell(null, false);

    static Cell ofText(String text) {
        return new Cell(text.getBytes(StandardCharsets.UTF_8), false);
    }

    static Cell ofLiteral(Object literal) {
        return new Cell(literal.toString().getBytes(StandardCharsets.UTF_8), true);
    }

    /** Bytes that are no text are escaped, as on a terminal. */
    Optional<String> text() {
        return Optional.ofNullable(bytes)
                .map(some -> UserText.isUtf8Text(some) ? new String(some, StandardCharsets.UTF_8) : SafeText.of(some));
    }

    String in(CsvOutput csv) {
        return text().map(isLiteral ? csv::literal : csv::text).orElse("");
    }
}
