package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.OffsetRanges;
import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.filter.Search;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The conditions of a selection on the content of dead letters. It fails rather than guess. */
record LetterFilter(QueueCalls calls, LetterTopic topic, SettleDeadLetters.Selection selection) {
    /** The limits of one request for decoding. */
    private static final int DECODED_RECORDS = 200;

    private static final int DECODED_BYTES = 128 << 10;

    /** An empty condition, as from a variable that is not set, would select all dead letters. */
    static void check(SettleDeadLetters.Selection selection) {
        if (selection.search.filter(String::isEmpty).isPresent()
                || selection.filter.filter(String::isEmpty).isPresent()
                || selection.where.filter(String::isBlank).isPresent()
                || selection.places.filter(List::isEmpty).isPresent()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "places, search, where or filter of the selection is empty; leave it out to select all");
        }
    }

    /** Returns the test for these dead letters, which are in the order of their offsets. */
    Predicate<Letter> among(int partition, List<Letter> letters) {
        Optional<byte[]> bytes = selection.filter.map(text -> text.getBytes(StandardCharsets.UTF_8));
        Predicate<Letter> hasBytes = letter -> bytes.map(letter::contains).orElse(true);
        if (letters.isEmpty() || (selection.search.isEmpty() && selection.where.isEmpty())) {
            return hasBytes;
        }
        Search search = new Search(
                selection.search.orElse(""), selection.where.orElse(""), selection.matchCase, selection.skipUntestable);
        OffsetRanges found = new OffsetRanges();
        topic.search(partition, letters.get(0).offset, letters.get(letters.size() - 1).offset + 1, search, found);
        Map<Long, WireFormat> undecodable = new HashMap<>();
        addUndecodable(letters, WireFormat.VALUE, undecodable);
        addUndecodable(letters, WireFormat.KEY, undecodable);
        return hasBytes.and(letter -> isTestable(partition, letter, undecodable))
                .and(letter -> found.contains(letter.offset));
    }

    /** A search takes each field of what it cannot decode as null, so its result for such a record means nothing. */
    private boolean isTestable(int partition, Letter letter, Map<Long, WireFormat> undecodable) {
        WireFormat part = undecodable.get(letter.offset);
        if (part != null && !selection.skipUntestable) {
            throw new BrokerException(
                    ErrorCode.INVALID_RECORD,
                    "where cannot test the dead letter at " + partition + ":" + letter.offset + ", because its "
                            + nameOf(part)
                            + " names a schema that is unknown, is hidden from this user, or does not fit");
        }
        return part == null;
    }

    private void addUndecodable(List<Letter> letters, WireFormat part, Map<Long, WireFormat> undecodable) {
        Pattern mention = Pattern.compile("(?<![\\w.])" + nameOf(part) + "\\b");
        if (!mention.matcher(selection.where.orElse("")).find()) {
            return;
        }
        List<JsonRecord> some = new ArrayList<>();
        long someBytes = 0;
        for (Letter letter : letters) {
            byte[] key = part == WireFormat.KEY ? letter.key : null;
            byte[] value = part == WireFormat.VALUE ? letter.value : null;
            byte[] data = key != null ? key : value;
            if (data != null && part.read(data, letter.headers).isPresent()) {
                List<Header> naming = letter.headers.stream()
                        .filter(header -> header.key().equals(part.headerName()))
                        .toList();
                if (some.size() == DECODED_RECORDS || someBytes + data.length > DECODED_BYTES) {
                    decode(some, part, undecodable);
                    someBytes = 0;
                }
                some.add(new JsonRecord(letter.offset, -1, key, value, naming));
                someBytes += data.length;
            }
        }
        decode(some, part, undecodable);
    }

    /** Empties {@code records}. */
    private void decode(List<JsonRecord> records, WireFormat part, Map<Long, WireFormat> undecodable) {
        if (!records.isEmpty()) {
            List<DecodeRecords.Decoded> decoded = calls.call(new DecodeRecords.Request(records)).records;
            for (int i = 0; i < records.size(); i++) {
                if ((part == WireFormat.KEY ? decoded.get(i).key : decoded.get(i).value).isEmpty()) {
                    undecodable.put(records.get(i).offset, part);
                }
            }
            records.clear();
        }
    }

    private static String nameOf(WireFormat part) {
        return part.name().toLowerCase(Locale.ROOT);
    }
}
