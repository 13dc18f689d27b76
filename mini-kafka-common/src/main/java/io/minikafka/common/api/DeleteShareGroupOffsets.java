package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code deleteShareGroupOffsets}: makes a share group without members forget all that it has stored for topics. */
public final class DeleteShareGroupOffsets {
    private DeleteShareGroupOffsets() {}

    public static final class Request implements ApiRequest<TopicOutcomes> {
        public final String groupId;
        public final List<String> topics;

        public Request(String groupId, List<String> topics) {
            this.groupId = groupId;
            this.topics = Lists.distinct("params.topics", topics);
        }

        static Request read(JsonObject in) {
            return new Request(in.string("groupId"), in.strings("topics"));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DELETE_SHARE_GROUP_OFFSETS;
        }

        @Override
        public TopicOutcomes readResult(JsonObject result) {
            return TopicOutcomes.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            Lists.writeStrings(out, "topics", topics);
        }
    }
}
