package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code shareGroupHeartbeat}: joins a share group, keeps the membership, or leaves the group. */
public final class ShareGroupHeartbeat {
    private ShareGroupHeartbeat() {}

    /** Always has the whole subscription, so that a new coordinator can adopt the member. */
    public static final class Request implements ApiRequest<ConsumerGroupHeartbeat.Result> {
        public final String groupId;
        /** The member chooses it. */
        public final String memberId;
        /** 0 to join, -1 to leave, otherwise the epoch of the last response. */
        public final int memberEpoch;

        public final String clientId;
        public final List<String> subscribedTopics;

        public Request(
                String groupId, String memberId, int memberEpoch, String clientId, List<String> subscribedTopics) {
            this.groupId = groupId;
            this.memberId = memberId;
            this.memberEpoch = memberEpoch;
            this.clientId = clientId;
            this.subscribedTopics = Lists.distinct("params.subscribedTopics", subscribedTopics);
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.string("groupId"),
                    in.string("memberId"),
                    in.int32("memberEpoch", -1, Integer.MAX_VALUE),
                    in.string("clientId", ""),
                    in.stringsOrEmpty("subscribedTopics"));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.SHARE_GROUP_HEARTBEAT;
        }

        @Override
        public ConsumerGroupHeartbeat.Result readResult(JsonObject result) {
            return ConsumerGroupHeartbeat.Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeStringField("memberId", memberId);
            out.writeNumberField("memberEpoch", memberEpoch);
            out.writeStringField("clientId", clientId);
            Lists.writeStrings(out, "subscribedTopics", subscribedTopics);
        }
    }
}
