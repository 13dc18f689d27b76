package io.minikafka.quorum;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses a trial vote for replacing the controller while this voter hears the controller. For a voter whose packets a firewall
 * rejects, the controller seems to have ended, and its election would depose a controller that the others still follow. If the
 * controller has really ended, so has its stream of entries and heartbeats to this voter.
 *
 * <p>Threads: those of gRPC, one at a time for each call.
 */
final class LiveControllerCheck implements ServerInterceptor {
    /** The call id that marks such a vote. */
    static final long REPLACES_CONTROLLER = Long.MAX_VALUE;

    static final Status REFUSED = Status.FAILED_PRECONDITION.withDescription("this voter hears the controller");

    /** Heartbeats come twice as often. */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Heard(AtomicBoolean streamHasEnded, long nanos) {}

    private volatile Heard last; // null before the first heartbeat; written by the calls

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        AtomicBoolean hasEnded = new AtomicBoolean();
        return new RefusingListener<>(call, next.startCall(call, headers)) {
            @Override
            Optional<Status> refusal(Q request) {
                if (request instanceof AppendEntriesRequestProto) {
                    last = new Heard(hasEnded, System.nanoTime());
                }
                boolean replaces = request instanceof RequestVoteRequestProto vote
                        && vote.getServerRequest().getCallId() == REPLACES_CONTROLLER;
                return replaces && hearsController() ? Optional.of(REFUSED) : Optional.empty();
            }

            @Override
            public void onCancel() {
                hasEnded.set(true);
                super.onCancel();
            }

            @Override
            public void onComplete() {
                hasEnded.set(true);
                super.onComplete();
            }
        };
    }

    private boolean hearsController() {
        Heard heard = last;
        return heard != null && !heard.streamHasEnded.get() && System.nanoTime() - heard.nanos < SILENT_NANOS;
    }
}
