package io.minikafka.broker.feature.schema;

import io.minikafka.broker.filter.RecordCheck;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.rpc.Futures;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Checks the records of one write to a topic that validates schemas. A record whose id the registry has yet to confirm passes, and
 * {@link #endPass} says that the batches need another pass. The answers stay here, so none expires between two passes.
 *
 * <p>Threads: one at a time, the one that processes the write.
 */
final class SchemaCheck implements RecordCheck {
    /** The most ids that one pass looks up. Data that only looks like a schema prefix may have a different id in each record. */
    private static final int MAX_QUESTIONS = 100;

    /** Limits the reason for each refused record, because a response may list many of them. */
    private static final int MAX_REASON_CHARS = 300;

    private static final int SLOTS = 16;

    private final SchemaLookup registry;
    private final Access access; // the reasons for a refusal show parts of the schema
    private final Partition partition;
    private final boolean content;
    private final Field keys; // null unless they are validated
    private final Field values; // the same
    private final List<CompletableFuture<?>> questions = new ArrayList<>(); // of this pass
    private boolean undecided; // a record has passed without an answer

    /** {@code schema} is there if the id belongs to the subject, the content is checked, and the client may read it. */
    private record Answer(boolean belongs, Optional<KnownSchema> schema) {}

    SchemaCheck(SchemaLookup registry, Access access, Partition partition, TopicConfig.Validation wanted) {
        this.registry = registry;
        this.access = access;
        this.partition = partition;
        this.content = wanted.content();
        this.keys = wanted.keys() ? new Field(WireFormat.KEY, "key") : null;
        this.values = wanted.values() ? new Field(WireFormat.VALUE, "value") : null;
    }

    @Override
    public boolean isOf(Partition other) {
        return partition == other;
    }

    @Override
    public boolean readsContent() {
        return content;
    }

    /** @throws BrokerException NOT_ENOUGH_REPLICAS, which producers retry, if the registry has not answered */
    @Override
    public String problem(RecordCursor record) {
        String problem = keys == null || !record.hasKey() ? null : keys.problem(record);
        return problem != null || values == null || !record.hasValue() ? problem : values.problem(record);
    }

    @Override
    public Optional<String> setting(RecordCursor record) {
        boolean isKey = keys != null && record.hasKey() && keys.problem(record) != null;
        return Optional.of("confluent." + (isKey ? "key" : "value") + ".schema.validation");
    }

    @Override
    public Optional<CompletableFuture<?>> endPass() {
        if (!undecided) {
            return Optional.empty();
        }
        CompletableFuture<?> answered = Futures.allOf(questions);
        questions.clear();
        undecided = false;
        return Optional.of(answered);
    }

    /** The keys or the values. */
    private final class Field {
        private final WireFormat format;
        private final byte[] headerName;
        private final String name;
        private final String subject;
        private final Map<SchemaId, CompletableFuture<Answer>> answers = new HashMap<>();
        // Direct-mapped caches of what needs no further check, so that most records cause no allocation.
        private final int[] goodIds = new int[SLOTS]; // 0 is no entry
        private final UUID[] goodGuids = new UUID[SLOTS];

        Field(WireFormat format, String name) {
            this.format = format;
            this.headerName = format.headerName().getBytes(StandardCharsets.UTF_8);
            this.name = name;
            this.subject = partition.id().topic() + "-" + name;
        }

        String problem(RecordCursor record) {
            ByteBuffer header = record.headerCount() == 0 ? null : record.headerView(headerName);
            boolean good = header == null ? hasGoodId(data(record)) : hasGoodId(header) || hasGoodGuid(header);
            return good ? null : examine(record);
        }

        private ByteBuffer data(RecordCursor record) {
            return format == WireFormat.KEY ? record.keyView() : record.valueView();
        }

        private boolean hasGoodId(ByteBuffer bytes) {
            if (bytes.remaining() < WireFormat.PREFIX_BYTES || bytes.get(bytes.position()) != 0) {
                return false;
            }
            int id = bytes.getInt(bytes.position() + 1);
            return id != 0 && goodIds[slot(id)] == id;
        }

        private boolean hasGoodGuid(ByteBuffer header) {
            if (header.remaining() <= 2 * Long.BYTES || header.get() != 1) {
                return false;
            }
            long high = header.getLong();
            long low = header.getLong();
            UUID good = goodGuids[slot(low)];
            return good != null && good.getMostSignificantBits() == high && good.getLeastSignificantBits() == low;
        }

        private String examine(RecordCursor record) {
            List<Header> headers = record.headers();
            Optional<WireFormat.Framed> framed = format.read(data(record), headers);
            if (framed.isEmpty()) {
                return "has a " + name + " without the id of a schema" + allowed();
            }
            SchemaId id = framed.get().schema;
            Optional<Answer> answer = answer(id);
            if (answer.isEmpty()) {
                undecided = true;
                return null;
            }
            if (!answer.get().belongs()) {
                return "has a " + name + " with the schema " + id + allowed();
            }
            if (content) {
                Optional<KnownSchema> schema = answer.get().schema();
                return schema.isPresent()
                        ? misfit(schema.get().parsed(), framed.get())
                        : "has a " + name + " with the schema " + id + ", but " + access.principal()
                                + " may not read all that it refers to (schema.validation.content)";
            }
            id.guid()
                    .ifPresentOrElse(
                            guid -> goodGuids[slot(guid.getLeastSignificantBits())] = guid,
                            () -> goodIds[slot(id.id())] = id.id());
            return null;
        }

        private String allowed() {
            return "; allowed: a schema of subject " + subject + " (confluent." + name + ".schema.validation)";
        }

        private String misfit(ParsedSchema schema, WireFormat.Framed framed) {
            try {
                schema.validate(framed.payload);
                return null;
            } catch (FormatException e) {
                String reason = e.getMessage();
                return "has a " + name + " that does not fit its schema, " + framed.schema
                        + " (schema.validation.content): "
                        + (reason.length() > MAX_REASON_CHARS
                                ? reason.substring(0, MAX_REASON_CHARS) + " ..."
                                : reason);
            }
        }

        /** Empty until the registry has answered. */
        private Optional<Answer> answer(SchemaId id) {
            CompletableFuture<Answer> answer = answers.get(id);
            if (answer == null && questions.size() < MAX_QUESTIONS) {
                answer = ask(id);
                answers.put(id, answer);
                questions.add(answer);
            }
            try {
                return Optional.ofNullable(answer == null ? null : answer.getNow(null));
            } catch (CompletionException e) {
                throw BrokerException.ofElement(
                        ErrorCode.NOT_ENOUGH_REPLICAS,
                        "the schema " + id + " of a record for " + partition.id() + " cannot be looked up now: "
                                + BrokerException.of(e).getMessage());
            }
        }

        private CompletableFuture<Answer> ask(SchemaId id) {
            return registry.belongsTo(id, subject)
                    .thenCompose(belongs -> belongs && content
                            ? registry.knownNow(access, id).thenApply(schema -> new Answer(true, schema))
                            : CompletableFuture.completedFuture(new Answer(belongs, Optional.empty())));
        }
    }

    private static int slot(long bits) {
        return (int) bits & (SLOTS - 1);
    }
}
