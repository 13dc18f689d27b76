package io.minikafka.quorum;

import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Passes the requests of a call on to Ratis, until a subclass refuses one, which ends the call.
 *
 * <p>Threads: those of gRPC, one at a time.
 */
abstract class RefusingListener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private boolean refused;

    RefusingListener(ServerCall<Q, ?> call, ServerCall.Listener<Q> next) {
        super(next);
        this.call = call;
    }

    /** Empty if Ratis may have the request. */
    abstract Optional<Status> refusal(Q request);

    @Override
    public final void onMessage(Q request) {
        if (!refused) {
            refusal(request).ifPresentOrElse(this::refuse, () -> super.onMessage(request));
        }
    }

    private void refuse(Status status) {
        refused = true;
        call.close(status, new Metadata());
    }

    @Override
    public final void onHalfClose() {
        if (!refused) {
            super.onHalfClose();
        }
    }
}
