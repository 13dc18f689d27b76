package io.minikafka.cli.csv;

import java.util.List;
import java.util.Optional;

/**
 * What the user has said about a table.
 *
 * @param delimiter empty to detect it
 * @param headerLine empty to detect it
 * @param columns the names of the columns; empty to take them from the header
 * @param textColumns those that are never numbers or booleans; {@code *} stands for all
 * @param placeholders the cells that stand for no value, besides blank ones
 * @param quoting empty for that of RFC 4180, unless its result is in doubt
 * @param hasShortRows whether a row may leave out its last cells
 * @param quoted empty to detect it
 * @param decimal empty if each column has to show it
 */
public record CsvSettings(
        Optional<Character> delimiter,
        Optional<Long> headerLine,
        List<String> columns,
        List<String> textColumns,
        List<String> placeholders,
        Optional<Quoting> quoting,
        boolean hasShortRows,
        Optional<Quoted> quoted,
        Optional<DecimalMark> decimal) {
    boolean hasHeader() {
        return columns.isEmpty() || headerLine.isPresent();
    }
}
