package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads and writes the lists that several messages have. */
public final class Lists {
    private static final int MAX_SHORT_LIST = 1000;

    private Lists() {}

    /**
     * Returns each name once: a request that names one large topic a hundred thousand times must not get as many answers.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_PARAMS} if there are more than {@link ApiRequest#MAX_NAMES}
     */
    static List<String> distinct(String field, List<String> names) {
        List<String> distinct = List.copyOf(new LinkedHashSet<>(names));
        if (distinct.size() > ApiRequest.MAX_NAMES) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    field + " has " + distinct.size() + " names; allowed in one request: " + ApiRequest.MAX_NAMES);
        }
        return distinct;
    }

    /**
     * Checks that a long list of partitions has no partition twice: a request for one partition, named a hundred thousand
     * times, would keep a thread busy for long. Costs nothing for short lists.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_PARAMS} if it has, or if there are more than {@link ApiRequest#MAX_NAMES}
     */
    static <T> List<T> checkPartitions(List<T> elements, Function<T, TopicPartition> partition) {
        if (elements.size() > MAX_SHORT_LIST) {
            long distinct = elements.stream().map(partition).distinct().count();
            if (distinct < elements.size() || distinct > ApiRequest.MAX_NAMES) {
                throw new BrokerException(
                        ErrorCode.INVALID_PARAMS,
                        "params.partitions has " + elements.size() + " elements for " + distinct
                                + " partitions; allowed: one for each of " + ApiRequest.MAX_NAMES
                                + " partitions at most");
            }
        }
        return elements;
    }

    /**
     * Checks that no name occurs twice, for requests that take time for each.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_PARAMS}
     */
    static <T> List<T> checkNames(String field, List<T> elements, Function<T, String> name) {
        Set<String> names = new HashSet<>();
        for (T element : elements) {
            if (!names.add(name.apply(element))) {
                throw new BrokerException(
                        ErrorCode.INVALID_PARAMS,
                        field + " names " + name.apply(element) + " several times; allowed: once");
            }
        }
        return elements;
    }

    static void checkSize(String field, List<?> elements, int max) {
        if (elements.size() > max) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS, field + " has " + elements.size() + " elements; allowed: " + max);
        }
    }

    static <T> List<T> concat(List<List<T>> lists) {
        return lists.stream().flatMap(List::stream).collect(Collectors.toList());
    }

    static void write(JsonGenerator out, String name, List<? extends Json.Writer> elements) throws IOException {
        out.writeArrayFieldStart(name);
        for (Json.Writer element : elements) {
            element.writeTo(out);
        }
        out.writeEndArray();
    }

    /** Implements {@link ApiMessage#firstError} for a list of elements. */
    static <T> Optional<ErrorCode> firstError(List<T> elements, Function<T, Optional<RpcError>> error) {
        for (T element : elements) {
            Optional<RpcError> one = error.apply(element);
            if (one.isPresent()) {
                return Optional.of(one.get().code);
            }
        }
        return Optional.empty();
    }

    /** Implements {@link ApiMessage#allFailed}. */
    static <T> boolean allFailed(List<T> elements, Function<T, Optional<RpcError>> error) {
        return !elements.isEmpty()
                && elements.stream().allMatch(element -> error.apply(element).isPresent());
    }

    public static void writeStrings(JsonGenerator out, String name, Iterable<String> elements) throws IOException {
        out.writeArrayFieldStart(name);
        for (String element : elements) {
            out.writeString(element);
        }
        out.writeEndArray();
    }

    public static void writeInts(JsonGenerator out, String name, Iterable<Integer> elements) throws IOException {
        out.writeArrayFieldStart(name);
        for (int element : elements) {
            out.writeNumber(element);
        }
        out.writeEndArray();
    }

    public static void writePartitions(JsonGenerator out, String name, List<TopicPartition> partitions)
            throws IOException {
        Json.writeObjects(out, name, partitions, Lists::writePartition);
    }

    public static void writePartition(JsonGenerator out, TopicPartition partition) throws IOException {
        FieldName.TOPIC.write(out, partition.topic());
        FieldName.PARTITION.write(out, partition.partition());
    }

    /** Writes nothing if there is no topic id. */
    static void writeTopicId(JsonGenerator out, Optional<String> topicId) throws IOException {
        if (topicId.isPresent()) {
            FieldName.TOPIC_ID.write(out, topicId.get());
        }
    }

    static Optional<String> readTopicId(JsonObject in) {
        return Optional.ofNullable(in.string("topicId", null));
    }

    /** Writes nothing if the leader epoch is unknown. */
    static void writeLeaderEpoch(JsonGenerator out, int leaderEpoch) throws IOException {
        if (leaderEpoch >= 0) {
            FieldName.LEADER_EPOCH.write(out, leaderEpoch);
        }
    }

    static int readLeaderEpoch(JsonObject in) {
        return in.int32("leaderEpoch", -1, Integer.MAX_VALUE, -1);
    }

    /** Writes nothing for {@code read_uncommitted}, which is the default. */
    static void writeIsolationLevel(JsonGenerator out, IsolationLevel level) throws IOException {
        if (level != IsolationLevel.READ_UNCOMMITTED) {
            out.writeStringField("isolationLevel", level.toString());
        }
    }

    static IsolationLevel readIsolationLevel(JsonObject in) {
        return in.has("isolationLevel")
                ? readName(in, "isolationLevel", IsolationLevel.values())
                : IsolationLevel.READ_UNCOMMITTED;
    }

    /** The constant whose {@code toString} is the value of the field. */
    static <E extends Enum<E>> E readName(JsonObject in, String name, E[] constants) {
        String value = in.string(name);
        for (E constant : constants) {
            if (constant.toString().equals(value)) {
                return constant;
            }
        }
        throw in.wrong(
                name, Arrays.stream(constants).map(one -> "\"" + one + "\"").collect(Collectors.joining(" or ")));
    }

    public static void writeTexts(JsonGenerator out, String name, Map<String, String> texts) throws IOException {
        out.writeObjectFieldStart(name);
        for (Map.Entry<String, String> text : texts.entrySet()) {
            out.writeStringField(text.getKey(), text.getValue());
        }
        out.writeEndObject();
    }

    /** Reads an object whose fields are strings. Returns an empty map if the field is absent. */
    public static Map<String, String> readTexts(JsonObject in, String name) {
        return readMap(in, name, JsonObject::string);
    }

    static void writeNumbers(JsonGenerator out, String name, Map<String, Double> numbers) throws IOException {
        out.writeObjectFieldStart(name);
        for (Map.Entry<String, Double> number : numbers.entrySet()) {
            out.writeNumberField(number.getKey(), number.getValue());
        }
        out.writeEndObject();
    }

    /** Reads an object whose fields are numbers. Returns an empty map if the field is absent. */
    static Map<String, Double> readNumbers(JsonObject in, String name) {
        return readMap(in, name, JsonObject::float64);
    }

    /** Reads each field of an object with {@code reader}. Returns an empty map if the object is absent. */
    static <V> Map<String, V> readMap(JsonObject in, String name, BiFunction<JsonObject, String, V> reader) {
        JsonObject object = in.has(name) ? in.object(name) : JsonObject.EMPTY;
        Map<String, V> values = new HashMap<>();
        object.names().forEach(key -> values.put(key, reader.apply(object, key)));
        return values;
    }

    public static TopicPartition readPartition(JsonObject in) {
        return new TopicPartition(in.string("topic"), in.int32("partition"));
    }
}
