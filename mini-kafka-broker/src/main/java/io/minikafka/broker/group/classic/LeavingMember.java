package io.minikafka.broker.group.classic;

import io.minikafka.common.error.ErrorCode;
import java.util.Optional;

/**
 * One member of a LeaveGroup request.
 *
 * @param memberId empty where an administrator removes a static member by its instance id
 * @param reason for people, maybe empty
 */
public record LeavingMember(String memberId, Optional<String> instanceId, String reason) {
    /** What became of it. */
    public record Result(String memberId, Optional<String> instanceId, Optional<ErrorCode> error) {}

    public Result result(Optional<ErrorCode> error) {
        return new Result(memberId, instanceId, error);
    }
}
