package io.minikafka.broker.feature.queue.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.feature.queue.core.DeadRun;
import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.feature.queue.core.QueueWrite;
import io.minikafka.broker.feature.queue.core.Run;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Lists;
import io.minikafka.common.api.QueueState;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The state of queues as JSON: heads and pages as they are stored, and the fields of {@code loadQueue} and {@code writeQueue}. */
public final class QueueJson {
    private QueueJson() {}

    /** Serves either method for another broker. */
    public static CompletableFuture<QueueState.Fields> serve(QueueState.Request request, QueueStore store) {
        JsonObject in = request.fields.json;
        if (request.method() == ApiMethod.LOAD_QUEUE) {
            return store.loadPart(load(in)).thenApply(QueueJson::fields);
        }
        return store.write(in.string("groupId"), in.list("partitions", QueueJson::write))
                .thenApply(QueueJson::fields);
    }

    public static QueueState.Request request(QueueStore.Load load) {
        return new QueueState.Request(ApiMethod.LOAD_QUEUE, new QueueState.Fields(out -> {
            out.writeStringField("groupId", load.group());
            load.partition().writeFields(out);
            out.writeStringField("host", load.host());
            out.writeNumberField("leaderEpoch", load.leaderEpoch());
            out.writeStringField("owner", load.owner());
            out.writeNumberField("fromSlot", load.fromSlot());
        }));
    }

    public static QueueState.Request request(String groupId, List<QueueStore.Write> writes) {
        return new QueueState.Request(ApiMethod.WRITE_QUEUE, new QueueState.Fields(out -> {
            out.writeStringField("groupId", groupId);
            Json.writeObjects(out, "partitions", writes, (to, write) -> writeWrite(to, write));
        }));
    }

    private static QueueStore.Load load(JsonObject in) {
        return new QueueStore.Load(
                in.string("groupId"),
                partition(in),
                in.string("host", ""),
                in.int32("leaderEpoch", QueueStore.Load.PEEK, Integer.MAX_VALUE),
                in.string("owner", Head.NO_OWNER),
                in.int32("fromSlot", 0, Integer.MAX_VALUE, 0));
    }

    private static QueueState.Fields fields(QueueStore.Loaded loaded) {
        return new QueueState.Fields(out -> {
            writeHead(out, loaded.head());
            writePages(out, loaded.pages());
            out.writeBooleanField("more", loaded.more());
        });
    }

    private static QueueState.Fields fields(QueueStore.Written written) {
        return new QueueState.Fields(out -> {
            Json.writeObjects(
                    out, "partitions", written.stored(), (to, stored) -> to.writeBooleanField("stored", stored));
            out.writeBooleanField("full", written.full());
        });
    }

    public static QueueStore.Loaded loaded(QueueState.Fields result) {
        return new QueueStore.Loaded(head(result.json), pages(result.json), result.json.bool("more", false));
    }

    public static QueueStore.Written written(QueueState.Fields result) {
        return new QueueStore.Written(
                result.json.list("partitions", in -> in.bool("stored", false)), result.json.bool("full", false));
    }

    private static void writeWrite(JsonGenerator out, QueueStore.Write one) throws IOException {
        one.partition().writeFields(out);
        out.writeStringField("owner", one.write().owner());
        out.writeNumberField("write", one.write().number());
        if (one.write().position().isPresent()) {
            writePosition(out, one.write().position().get());
            writePages(out, one.write().pages());
        }
        if (one.report().isPresent()) {
            Json.writeObject(out, "report", one.report().get(), QueueJson::writeReport);
        }
    }

    private static QueueStore.Write write(JsonObject in) {
        Optional<Position> position = in.has("next") ? Optional.of(position(in)) : Optional.empty();
        return new QueueStore.Write(
                partition(in),
                new QueueWrite(in.string("owner"), in.int64("write"), position, pages(in)),
                in.has("report") ? Optional.of(report(in.object("report"))) : Optional.empty());
    }

    private static void writeReport(JsonGenerator out, QueueStore.Report report) throws IOException {
        for (Map.Entry<QueueCount, Long> count : report.counts().entrySet()) {
            out.writeNumberField(count.getKey().wireName(), count.getValue());
        }
        Json.writeObjects(out, "limits", report.limits(), (to, limit) -> {
            to.writeStringField("setting", limit.setting());
            if (limit.offset().isPresent()) {
                to.writeNumberField("offset", limit.offset().getAsLong());
            }
        });
        out.writeStringField("deadLetterError", report.deadLetterError().orElse(null));
    }

    private static QueueStore.Report report(JsonObject in) {
        Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
        for (QueueCount count : QueueCount.values()) {
            if (in.has(count.wireName())) {
                counts.put(count, in.int64(count.wireName()));
            }
        }
        List<QueueLimit> limits = in.listOrEmpty(
                "limits",
                limit -> new QueueLimit(
                        limit.string("setting"),
                        limit.has("offset") ? OptionalLong.of(limit.int64("offset")) : OptionalLong.empty()));
        return new QueueStore.Report(counts, limits, Optional.ofNullable(in.string("deadLetterError", null)));
    }

    public static TopicIdPartition partition(JsonObject in) {
        return new TopicIdPartition(Lists.readPartition(in), in.string("topicId"));
    }

    static void writeHead(JsonGenerator out, Head head) throws IOException {
        writePosition(out, head.position());
        out.writeNumberField("leaderEpoch", head.leaderEpoch());
        out.writeStringField("owner", head.owner());
        out.writeNumberField("write", head.write());
    }

    static Head head(JsonObject in) {
        return new Head(position(in), in.int32("leaderEpoch"), in.string("owner"), in.int64("write"));
    }

    private static void writePosition(JsonGenerator out, Position position) throws IOException {
        out.writeNumberField("start", position.start());
        out.writeNumberField("next", position.next());
        out.writeNumberField("epoch", position.epoch());
        out.writeNumberField("unfinished", position.unfinished());
    }

    private static Position position(JsonObject in) {
        return new Position(in.int64("start"), in.int64("next"), in.int32("epoch"), in.int64("unfinished"));
    }

    private static void writePages(JsonGenerator out, List<Page> pages) throws IOException {
        Json.writeObjects(out, "pages", pages, (to, page) -> {
            to.writeNumberField("slot", page.slot());
            writeRuns(to, page);
        });
    }

    private static List<Page> pages(JsonObject in) {
        return in.listOrEmpty("pages", page -> page(page.int32("slot", 0, Integer.MAX_VALUE), page));
    }

    static void writeRuns(JsonGenerator out, Page page) throws IOException {
        out.writeArrayFieldStart("runs");
        for (Run run : page.runs()) {
            long[] row = {run.first(), run.last(), run.failures(), run.dueMs()};
            out.writeArray(row, 0, row.length);
        }
        out.writeEndArray();
        Json.writeObjects(out, "dead", page.dead(), (to, run) -> {
            to.writeNumberField("first", run.first());
            to.writeNumberField("last", run.last());
            to.writeNumberField("deliveryCount", run.deliveryCount());
            to.writeStringField("reason", run.reason());
        });
    }

    static Page page(int slot, JsonObject in) {
        return new Page(
                slot,
                in.int64Rows("runs", 4).stream()
                        .map(row -> new Run(row[0], row[1], (int) row[2], row[3]))
                        .toList(),
                in.list(
                        "dead",
                        run -> new DeadRun(
                                run.int64("first"),
                                run.int64("last"),
                                run.int32("deliveryCount"),
                                run.string("reason"))));
    }
}
