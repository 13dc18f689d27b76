package io.minikafka.quorum;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses the requests for another voter, which come when this one has the address that the other one had. Ratis would serve them,
 * and the controller would count this voter twice.
 *
 * <p>Threads: those of gRPC, one at a time for each call.
 */
record AddresseeCheck(RaftPeerId self) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new RefusingListener<>(call, next.startCall(call, headers)) {
            @Override
            Optional<Status> refusal(Q request) {
                return isForAnother(request)
                        ? Optional.of(Status.UNAVAILABLE.withDescription("voter " + self + " is here"))
                        : Optional.empty();
            }
        };
    }

    private boolean isForAnother(Object request) {
        return envelope(request)
                .filter(envelope -> !envelope.getReplyId().equals(self.toByteString()))
                .isPresent();
    }

    private static Optional<RaftRpcRequestProto> envelope(Object request) {
        return switch (request) {
            case AppendEntriesRequestProto append -> Optional.of(append.getServerRequest());
            case RequestVoteRequestProto vote -> Optional.of(vote.getServerRequest());
            case InstallSnapshotRequestProto snapshot -> Optional.of(snapshot.getServerRequest());
            case StartLeaderElectionRequestProto election -> Optional.of(election.getServerRequest());
            default -> Optional.empty();
        };
    }
}
