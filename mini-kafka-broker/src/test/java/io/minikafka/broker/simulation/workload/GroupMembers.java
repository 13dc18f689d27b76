package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Two members of a group compete for one partition, and commit offsets. It must never have two owners, and no commit may be lost. */
public final class GroupMembers implements Workload {
    private static final String PARTITION = Clients.fields(IdempotentWrites.PARTITION);
    private static final int SESSION_MS = 4_000;

    private final Clients clients;
    private final List<Member> members = new ArrayList<>();
    private final Set<Long> unacknowledged = new HashSet<>(); // such a commit may still overwrite a later one
    private long nextOffset;
    private long committedOffset = -1;
    private int checkedCommits;
    private int joins;
    private boolean stopped;

    public GroupMembers(Clients clients) {
        this.clients = clients;
    }

    @Override
    public void start() {
        members.addAll(List.of(new Member(), new Member()));
        members.forEach(Member::join);
    }

    @Override
    public long progress() {
        return checkedCommits;
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void verify(Function<TopicPartition, List<StoredLog>> replicas) {
        RpcClient.Response response = clients.newClient().ask("offsetFetch", offsetFetch());
        check(response.succeeded(), "the committed offset cannot be read:", response.error());
        checkOffset(response, committedOffset);
    }

    private static String offsetFetch() {
        return "{'forward':true,'groupId':'readers','partitions':[{%s}]}".formatted(PARTITION);
    }

    private void checkOffset(RpcClient.Response response, long committedBefore) {
        long offset = response.partition().int64("offset");
        check(
                offset >= committedBefore || unacknowledged.contains(offset),
                "the committed offset went back from",
                committedBefore,
                "to",
                offset);
    }

    private final class Member {
        private final RpcClient client = clients.newClient();
        private String id;
        private int epoch;
        private boolean assigned;
        private long sessionEndMs;

        void join() {
            id = "member-" + joins++;
            epoch = 0;
            assigned = false;
            heartbeat();
        }

        boolean owns() {
            return assigned && clients.scheduler().nowMs() < sessionEndMs;
        }

        private String identity() {
            return "'groupId':'readers','memberId':'%s','memberEpoch':%d".formatted(id, epoch);
        }

        private void heartbeat() {
            if (stopped) {
                return;
            }
            long sentMs = clients.scheduler().nowMs();
            String params = "{%s,'subscribedTopics':['%s'],'sessionTimeoutMs':%d,'owned':[%s]}"
                    .formatted(
                            identity(),
                            IdempotentWrites.PARTITION.topic(),
                            SESSION_MS,
                            assigned ? "{" + PARTITION + "}" : "");
            client.call("consumerGroupHeartbeat", params, response -> {
                if (response.succeeded()) {
                    sessionEndMs = sentMs + SESSION_MS;
                    reconcile(response.result());
                } else if (response.failedWith(ErrorCode.UNKNOWN_MEMBER_ID)
                        || response.failedWith(ErrorCode.FENCED_MEMBER_EPOCH)) {
                    join();
                } else {
                    heartbeat();
                }
            });
        }

        private void reconcile(JsonObject result) {
            epoch = result.int32("memberEpoch");
            if (result.has("assignment")) {
                assigned = !result.list("assignment", element -> element).isEmpty();
            }
            check(!members.stream().allMatch(Member::owns), "two members own", IdempotentWrites.PARTITION);
            if (!assigned) {
                clients.loop().later(SESSION_MS / 8, this::heartbeat);
            } else if (clients.oneIn(10)) {
                leave();
            } else {
                fetchOffset();
            }
        }

        private void leave() {
            assigned = false;
            epoch = -1;
            client.call("consumerGroupHeartbeat", "{" + identity() + "}", response -> join());
        }

        private void fetchOffset() {
            long committedBefore = committedOffset;
            client.call("offsetFetch", offsetFetch(), response -> {
                if (response.succeeded()) {
                    checkOffset(response, committedBefore);
                    commit(nextOffset++);
                } else {
                    heartbeat();
                }
            });
        }

        private void commit(long offset) {
            unacknowledged.add(offset);
            client.call(
                    "offsetCommit",
                    "{%s,'partitions':[{%s,'offset':%d}]}".formatted(identity(), PARTITION, offset),
                    response -> {
                        if (response.succeeded()) {
                            unacknowledged.remove(offset);
                            committedOffset = Math.max(committedOffset, offset);
                            checkedCommits++;
                        }
                        heartbeat();
                    });
        }
    }
}
