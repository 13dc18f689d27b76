package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code deleteTopics}: deletes topics with their records. */
public final class DeleteTopics {
    private DeleteTopics() {}

    public static final class Request implements ApiRequest<TopicOutcomes> {
        public final List<String> topics;

        /**
         * The topics whose deletion is only checked. With them, {@link #topics} must be empty. This is no flag, because a
         * broker of an earlier release would ignore a flag and delete the topics.
         */
        public final List<String> validate;

        public Request(List<String> topics) {
            this(topics, List.of());
        }

        public Request(List<String> topics, List<String> validate) {
            this.topics = List.copyOf(topics);
            this.validate = List.copyOf(validate);
        }

        static Request read(JsonObject in) {
            List<String> topics = Lists.distinct("params.topics", in.strings("topics"));
            List<String> validate = Lists.distinct("params.validate", in.stringsOrEmpty("validate"));
            if (!topics.isEmpty() && !validate.isEmpty()) {
                throw in.wrong("validate", "none, unless topics is empty");
            }
            return new Request(topics, validate);
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DELETE_TOPICS;
        }

        @Override
        public TopicOutcomes readResult(JsonObject result) {
            return TopicOutcomes.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeStrings(out, "topics", topics);
            if (!validate.isEmpty()) {
                Lists.writeStrings(out, "validate", validate);
            }
        }
    }
}
