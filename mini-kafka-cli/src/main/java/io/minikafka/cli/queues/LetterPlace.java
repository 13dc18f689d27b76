package io.minikafka.cli.queues;

import io.minikafka.cli.failure.CliException;
import io.minikafka.consumer.ConsumerRecord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The partition and offset of a dead letter in the dead-letter topic, written as {@code 0:7}. */
record LetterPlace(int partition, long offset) {
    private static final Pattern FORM = Pattern.compile("(?:(.+)-)?([0-9]{1,9}):([0-9]{1,18})");

    static LetterPlace of(ConsumerRecord<byte[], byte[]> letter) {
        return new LetterPlace(letter.partition(), letter.offset());
    }

    /** Also reads {@code dlq.jobs-0:7}, which {@code consume --positions} prints. */
    static LetterPlace parse(String text, String topic) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches() || (parts.group(1) != null && !parts.group(1).equals(topic))) {
            throw CliException.usage(
                    "--at is '" + text + "'",
                    "allowed: PARTITION:OFFSET in " + topic
                            + ", such as 0:7; mini-kafka queues dead-letters shows the places");
        }
        return new LetterPlace(Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    @Override
    public String toString() {
        return partition + ":" + offset;
    }
}
