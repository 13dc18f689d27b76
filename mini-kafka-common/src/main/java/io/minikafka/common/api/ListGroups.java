package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

public final class ListGroups {
    private ListGroups() {}

    /** Has no params. */
    public static final class Request implements ApiRequest<Result> {

        static Request read(JsonObject in) {
            return new Request();
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.LIST_GROUPS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) {}
    }

    /** A group and its state. */
    public static final class Group implements ApiMessage {
        public final String groupId;
        public final String state;
        /** {@code consumer}, {@code classic} or {@code share}. */
        public final String type;

        public Group(String groupId, String state, String type) {
            this.groupId = groupId;
            this.state = state;
            this.type = type;
        }

        static Group read(JsonObject in) {
            return new Group(in.string("groupId"), in.string("state"), in.string("type", "consumer"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("groupId", groupId);
            out.writeStringField("state", state);
            out.writeStringField("type", type);
        }
    }

    /** All groups that this broker coordinates. */
    public static final class Result implements ApiMessage {
        public final List<Group> groups;

        public Result(List<Group> groups) {
            this.groups = List.copyOf(groups);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("groups", Group::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "groups", groups);
        }
    }
}
