package io.minikafka.broker.feature.streams;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.feature.streams.core.Endpoint;
import io.minikafka.broker.feature.streams.core.Task;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a member of a streams group has besides its partitions, which are those of its active tasks.
 *
 * @param standby the standby tasks of its last response
 * @param earlierStandby those of the response before that, which it may still have open
 * @param isConfirmed whether it has reported exactly the tasks of its last response
 * @param awaitedSinceNanos since when a missing confirmation has held up the group. It is not stored
 */
record StreamsDetails(
        StreamsProcess process,
        Set<Task> standby,
        Set<Task> earlierStandby,
        boolean isConfirmed,
        OptionalLong awaitedSinceNanos)
        implements MemberDetails {
    /** A rough size of the objects around a task or a text. */
    private static final int ENTRY_BYTES = 200;

    static StreamsDetails of(Member member) {
        return (StreamsDetails) member.details();
    }

    static StreamsDetails confirmed(StreamsProcess process, Set<Task> standby) {
        return new StreamsDetails(process, standby, Set.of(), true, OptionalLong.empty());
    }

    /** After a response that changes any task. */
    StreamsDetails reassigned(Set<Task> newStandby) {
        return new StreamsDetails(process, newStandby, standby, false, OptionalLong.empty());
    }

    @Override
    public boolean assignsAs(MemberDetails other) {
        return other instanceof StreamsDetails that && process.id().equals(that.process.id());
    }

    @Override
    public long bytes() {
        long texts = (long) process.id().length()
                + process.endpoint().map(endpoint -> endpoint.host().length()).orElse(0)
                + process.rack().map(String::length).orElse(0)
                + process.tags().entrySet().stream()
                        .mapToLong(tag -> (long) ENTRY_BYTES
                                + tag.getKey().length()
                                + tag.getValue().length())
                        .sum();
        return texts + ENTRY_BYTES * (1L + standby.size() + earlierStandby.size());
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        JsonObject.EMPTY
                .with("processId", process.id())
                .with(
                        "endpoint",
                        process.endpoint()
                                .map(endpoint -> JsonObject.EMPTY
                                        .with("host", endpoint.host())
                                        .with("port", (long) endpoint.port()))
                                .orElse(null))
                .with("rack", process.rack().orElse(null))
                .with("tags", process.tags())
                .with("confirmed", isConfirmed)
                .writeFields(out);
        writeTasks(out, "standby", standby);
        writeTasks(out, "earlierStandby", earlierStandby);
    }

    private static void writeTasks(JsonGenerator out, String name, Set<Task> tasks) throws IOException {
        out.writeObjectFieldStart(name);
        for (Map.Entry<String, int[]> subtopology : Task.bySubtopology(tasks).entrySet()) {
            out.writeFieldName(subtopology.getKey());
            out.writeArray(subtopology.getValue(), 0, subtopology.getValue().length);
        }
        out.writeEndObject();
    }

    static StreamsDetails read(JsonObject in) {
        Optional<JsonObject> endpoint = in.has("endpoint") ? Optional.of(in.object("endpoint")) : Optional.empty();
        StreamsProcess process = new StreamsProcess(
                in.string("processId"),
                endpoint.map(one -> new Endpoint(one.string("host"), one.int32("port"))),
                Optional.ofNullable(in.string("rack", null)),
                new TreeMap<>(in.texts("tags")));
        return new StreamsDetails(
                process,
                readTasks(in.object("standby")),
                readTasks(in.object("earlierStandby")),
                in.bool("confirmed", false),
                OptionalLong.empty());
    }

    private static Set<Task> readTasks(JsonObject in) {
        Set<Task> tasks = new HashSet<>();
        in.names().forEach(id -> in.int32s(id).forEach(partition -> tasks.add(new Task(id, partition))));
        return tasks;
    }
}
