package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** {@code describeConfigs}: the configs of topics, of groups and of the broker, and the source of each value. */
public final class DescribeConfigs {
    private DescribeConfigs() {}

    /** What a request wants to know of the broker that answers. */
    public enum View {
        /** All its settings. */
        SETTINGS("settings"),
        /** The settings that can be changed for all brokers, without what is set for this broker alone. */
        ALL_BROKERS("allBrokers"),
        /** Its loggers and their levels. */
        LOGGERS("loggers");

        private final String wireName;

        View(String wireName) {
            this.wireName = wireName;
        }

        static View read(JsonObject in) {
            String name = in.string("view", SETTINGS.wireName);
            return Arrays.stream(values())
                    .filter(view -> view.wireName.equals(name))
                    .findFirst()
                    .orElseThrow(() -> in.wrong("view", "settings, allBrokers or loggers"));
        }

        void write(JsonGenerator out) throws IOException {
            if (this != SETTINGS) {
                out.writeStringField("view", wireName);
            }
        }
    }

    /** The topics, and whether the result includes the broker's configs. */
    public static final class Request implements ApiRequest<Result> {
        public final List<String> topics;
        public final List<String> groups;
        public final boolean broker;
        public final View view;
        /** Whether the result names all groups that have configs, after those of {@link #groups}. */
        public final boolean configuredGroups;

        public Request(List<String> topics, boolean broker) {
            this(topics, broker, View.SETTINGS);
        }

        public Request(List<String> topics, boolean broker, View view) {
            this(topics, broker, view, List.of());
        }

        public Request(List<String> topics, boolean broker, View view, List<String> groups) {
            this(topics, broker, view, groups, false);
        }

        private Request(List<String> topics, boolean broker, View view, List<String> groups, boolean configuredGroups) {
            this.configuredGroups = configuredGroups;
            this.groups = Lists.distinct("params.groups", groups);
            this.view = view;
            this.topics = Lists.distinct("params.topics", topics);
            this.broker = broker;
        }

        /** Asks only for the names of the groups that have configs. */
        public static Request ofConfiguredGroups() {
            return new Request(List.of(), false, View.SETTINGS, List.of(), true);
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.stringsOrEmpty("topics"),
                    in.bool("broker", false),
                    View.read(in),
                    in.stringsOrEmpty("groups"),
                    in.bool("configuredGroups", false));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_CONFIGS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeStrings(out, "topics", topics);
            out.writeBooleanField("broker", broker);
            view.write(out);
            if (!groups.isEmpty()) {
                Lists.writeStrings(out, "groups", groups);
            }
            if (configuredGroups) {
                out.writeBooleanField("configuredGroups", true);
            }
        }
    }

    /** One config. */
    public static final class Entry implements ApiMessage {
        public final String name;
        /** Empty if it is a secret. */
        public final String value;
        /** The value that applies if nobody sets this config here; empty if there is no default. */
        public final String defaultValue;
        /** {@code topic}, {@code group}, {@code dynamic broker}, {@code dynamic default}, {@code broker}, {@code file}, {@code environment},
         * {@code command line} or {@code default}. */
        public final String source;
        /** Whether {@code alterConfigs} refuses to change it. */
        public final boolean readOnly;

        /** {@code boolean}, {@code int}, {@code long}, {@code double}, {@code list}, {@code string} or {@code password}. */
        public final String type;

        public final String doc;

        public Entry(
                String name,
                String value,
                String defaultValue,
                String source,
                boolean readOnly,
                String type,
                String doc) {
            this.name = name;
            this.value = value;
            this.defaultValue = defaultValue;
            this.source = source;
            this.readOnly = readOnly;
            this.type = type;
            this.doc = doc;
        }

        /** Whether nobody may see the value. */
        public boolean isSensitive() {
            return type.equals("password");
        }

        static Entry read(JsonObject in) {
            return new Entry(
                    in.string("name"),
                    in.string("value", ""),
                    in.string("default", ""),
                    in.string("source"),
                    in.bool("readOnly", false),
                    in.string("type", "string"),
                    in.string("doc", ""));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            out.writeStringField("value", isSensitive() ? "" : value); // not null: older clients refuse that
            if (isSensitive()) {
                out.writeBooleanField("sensitive", true);
            }
            out.writeStringField("default", defaultValue);
            out.writeStringField("source", source);
            out.writeBooleanField("readOnly", readOnly);
            out.writeStringField("type", type);
            out.writeStringField("doc", doc);
        }
    }

    /** All configs of one topic, or of one group. */
    public static final class Topic implements ApiMessage {
        public final String name;
        public final List<Entry> configs;
        public final Optional<RpcError> error;

        public Topic(String name, List<Entry> configs, Optional<RpcError> error) {
            this.name = name;
            this.configs = List.copyOf(configs);
            this.error = error;
        }

        static Topic read(JsonObject in) {
            return new Topic(in.string("name"), in.listOrEmpty("configs", Entry::read), RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            Lists.write(out, "configs", configs);
            RpcError.writeInto(out, error);
        }
    }

    /**
     * The topics are in the order of the request. The broker's configs are empty if the request did not ask for them.
     */
    public static final class Result implements ApiMessage {
        public final List<Topic> topics;
        /** In the order of the request. A broker without group configs answers with none. */
        public final List<Topic> groups;

        public final List<Entry> broker;
        /** What {@link #broker} shows. An older broker has only {@link View#SETTINGS}, whatever the request says. */
        public final View view;

        public Result(List<Topic> topics, List<Entry> broker) {
            this(topics, broker, View.SETTINGS);
        }

        public Result(List<Topic> topics, List<Entry> broker, View view) {
            this(topics, broker, view, List.of());
        }

        public Result(List<Topic> topics, List<Entry> broker, View view, List<Topic> groups) {
            this.groups = List.copyOf(groups);
            this.view = view;
            this.topics = List.copyOf(topics);
            this.broker = List.copyOf(broker);
        }

        static Result read(JsonObject in) {
            return new Result(
                    in.listOrEmpty("topics", Topic::read),
                    in.listOrEmpty("broker", Entry::read),
                    View.read(in),
                    in.listOrEmpty("groups", Topic::read));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(topics, element -> element.error)
                    .or(() -> Lists.firstError(groups, element -> element.error));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "topics", topics);
            if (!groups.isEmpty()) {
                Lists.write(out, "groups", groups);
            }
            Lists.write(out, "broker", broker);
            view.write(out);
        }
    }
}
