package io.minikafka.quorum;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Syncs the directory of the metadata log, which Ratis never does. It stores a vote by renaming a file, so a power cut could undo the vote, and
 * this voter could vote twice in one term. As an interceptor, this class syncs before a vote is sent.
 *
 * <p>Threads: any, but one at a time calls {@link #syncNewNames}.
 */
final class DurableNames implements ServerInterceptor {
    private final FileSystem files = FileSystem.local();
    private volatile Path folder; // null before the log is opened
    private Set<Path> synced = Set.of();

    /**
     * Takes the directory, and syncs the names of those that Ratis may just have created.
     *
     * @param top the highest of them
     */
    void open(Path current, Path top) throws IOException {
        Path end = top.toAbsolutePath().normalize();
        for (Path child = current.toAbsolutePath().normalize(); child.startsWith(end); child = child.getParent()) {
            files.syncFolder(child.getParent());
        }
        folder = current;
    }

    /** Makes the term and the vote durable. */
    void sync() {
        try {
            files.syncFolder(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the name of a new segment durable. */
    void syncNewNames() throws IOException {
        Set<Path> names = Set.copyOf(files.list(folder));
        if (!names.equals(synced)) {
            files.syncFolder(folder);
            synced = names;
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall<Q, R> syncing = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(R response) {
                if (response instanceof RequestVoteReplyProto vote
                        && vote.getServerReply().getSuccess()) {
                    sync();
                }
                super.sendMessage(response);
            }
        };
        return next.startCall(syncing, headers);
    }
}
