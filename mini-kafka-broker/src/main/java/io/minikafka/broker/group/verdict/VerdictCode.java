package io.minikafka.broker.group.verdict;

import java.util.Locale;
import java.util.Optional;

/** The verdicts, most urgent first. Their names are part of the protocol. */
enum VerdictCode {
    EXPIRING("raise the topic's retention, and get the consumers to catch up; if the group is retired, delete it"),
    EVICTED(
            "look for crashes in the consumers' logs; if processing is slow, lower max.poll.records or raise max.poll.interval.ms"),
    STALLED(
            "find the record in the consumer's log, or run it with max.poll.records=1: the record can be later in the same batch, or earlier if the client commits before processing."
                    + " Skip a record only if it cannot be processed"),
    NOT_MOVING(
            "look at the consumer's log: it may hang or keep retrying a record; this is harmless if a batch takes that long"),
    BLOCKED(
            "find the transaction under Transactions in the console, or with mini-kafka transactions list, and look at its producer"),
    FALLING_BEHIND("make the processing faster, or add consumers if one has several partitions"),
    NOT_COMMITTING(
            "the consumer may be stuck at its first record, or exceed max.poll.interval.ms, so look at its log; this is harmless if it commits rarely or never,"
                    + " or began at the end and has received nothing"),
    CATCHING_UP,
    UNKNOWN,
    KEEPING_UP,
    IDLE;

    private final Optional<String> advice;

    VerdictCode() {
        this.advice = Optional.empty();
    }

    VerdictCode(String advice) {
        this.advice = Optional.of(advice);
    }

    /** Present if the group needs attention. */
    Optional<String> advice() {
        return advice;
    }

    String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
