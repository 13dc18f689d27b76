package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code alterConfigs}: changes configs of topics and groups, and settings and log levels of brokers. Configs that the request does not name stay the same. */
public final class AlterConfigs {
    private AlterConfigs() {}

    /** The configs to set for a topic or a group, and those to reset to the broker's settings. */
    public static final class Topic implements ApiMessage {
        public final String name;
        public final Map<String, String> set;
        public final List<String> unset;

        public Topic(String name, Map<String, String> set, List<String> unset) {
            this.name = name;
            this.set = Map.copyOf(set);
            this.unset = List.copyOf(unset);
        }

        static Topic read(JsonObject in) {
            return new Topic(in.string("name"), Lists.readTexts(in, "set"), in.stringsOrEmpty("unset"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("name", name);
            Lists.writeTexts(out, "set", set);
            Lists.writeStrings(out, "unset", unset);
        }
    }

    /** The settings to set for one broker or for all, and those to remove; or the same for log levels. */
    public static final class Broker implements ApiMessage {
        /** Empty for the settings of all brokers, or for the loggers of the broker that answers. */
        public final OptionalInt id;
        /** Whether the names are those of loggers, and the values their levels. */
        public final boolean loggers;

        public final Map<String, String> set;
        public final List<String> unset;

        public Broker(OptionalInt id, boolean loggers, Map<String, String> set, List<String> unset) {
            this.id = id;
            this.loggers = loggers;
            this.set = Map.copyOf(set);
            this.unset = List.copyOf(unset);
        }

        static Broker read(JsonObject in) {
            return new Broker(
                    in.has("id") ? OptionalInt.of(in.int32("id", 0, Integer.MAX_VALUE)) : OptionalInt.empty(),
                    in.bool("loggers", false),
                    Lists.readTexts(in, "set"),
                    in.stringsOrEmpty("unset"));
        }

        /** The name of its outcome: the id, or nothing. */
        public String name() {
            return id.isPresent() ? Integer.toString(id.getAsInt()) : "";
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            if (id.isPresent()) {
                out.writeNumberField("id", id.getAsInt());
            }
            out.writeBooleanField("loggers", loggers);
            Lists.writeTexts(out, "set", set);
            Lists.writeStrings(out, "unset", unset);
        }
    }

    /** Changes configs, or only validates the changes. */
    public static final class Request implements ApiRequest<Result> {
        private static final int MAX_BROKERS = 1000;

        public final List<Topic> topics;
        public final List<Broker> brokers;
        public final List<Topic> groups;
        public final boolean validateOnly;

        public Request(List<Topic> topics, boolean validateOnly) {
            this(topics, List.of(), validateOnly);
        }

        public Request(List<Topic> topics, List<Broker> brokers, boolean validateOnly) {
            this(topics, brokers, List.of(), validateOnly);
        }

        public Request(List<Topic> topics, List<Broker> brokers, List<Topic> groups, boolean validateOnly) {
            if (brokers.size() > MAX_BROKERS) {
                throw new BrokerException(
                        ErrorCode.INVALID_PARAMS,
                        "params.brokers has " + brokers.size() + " elements; allowed: " + MAX_BROKERS);
            }
            this.topics = Lists.checkTopics(List.copyOf(topics), topic -> topic.name);
            this.brokers = List.copyOf(brokers);
            this.groups = Lists.checkNames("params.groups", List.copyOf(groups), group -> group.name);
            this.validateOnly = validateOnly;
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.has("brokers") || in.has("groups")
                            ? in.listOrEmpty("topics", Topic::read)
                            : in.list("topics", Topic::read),
                    in.listOrEmpty("brokers", Broker::read),
                    in.listOrEmpty("groups", Topic::read),
                    in.bool("validateOnly", false));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.ALTER_CONFIGS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(
                    result.list("topics", NamedOutcome::read),
                    result.listOrEmpty("brokers", NamedOutcome::read),
                    result.listOrEmpty("groups", NamedOutcome::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "topics", topics);
            if (!brokers.isEmpty()) {
                Lists.write(out, "brokers", brokers);
            }
            if (!groups.isEmpty()) {
                Lists.write(out, "groups", groups);
            }
            out.writeBooleanField("validateOnly", validateOnly);
        }
    }

    /** The outcomes, in the order of the request. A broker that cannot change its settings answers with no {@code brokers}. */
    public static final class Result implements ApiMessage {
        public final List<NamedOutcome> topics;
        public final List<NamedOutcome> brokers;

        public final List<NamedOutcome> groups;

        public Result(List<NamedOutcome> topics, List<NamedOutcome> brokers) {
            this(topics, brokers, List.of());
        }

        public Result(List<NamedOutcome> topics, List<NamedOutcome> brokers, List<NamedOutcome> groups) {
            this.groups = List.copyOf(groups);
            this.topics = List.copyOf(topics);
            this.brokers = List.copyOf(brokers);
        }

        /** Those of the topics, of the brokers and of the groups, in this order. */
        public List<NamedOutcome> outcomes() {
            return Stream.of(topics, brokers, groups).flatMap(List::stream).collect(Collectors.toUnmodifiableList());
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(outcomes(), element -> element.error);
        }

        @Override
        public boolean allFailed() {
            return Lists.allFailed(outcomes(), element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "topics", topics);
            if (!brokers.isEmpty()) {
                Lists.write(out, "brokers", brokers);
            }
            if (!groups.isEmpty()) {
                Lists.write(out, "groups", groups);
            }
        }
    }
}
