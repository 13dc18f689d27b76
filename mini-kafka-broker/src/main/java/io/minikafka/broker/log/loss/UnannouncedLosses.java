package io.minikafka.broker.log.loss;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The file {@code lost-records} of a replica: the losses of which the controller, or the coordinators of a single broker, do not know
 * yet. If the broker dies before they do, the next start finds no damage any more, but it finds this file.
 *
 * <p>Threads: the one that recovers the log.
 */
public final class UnannouncedLosses {
    private static final String FILE = "lost-records";

    private final LossFile file;
    private final long nowMs;
    private List<Loss> losses = List.of();

    private UnannouncedLosses(LossFile file, long nowMs) {
        this.file = file;
        this.nowMs = nowMs;
    }

    /** Reads what an earlier start has left in the folder of {@code listing}. */
    public static UnannouncedLosses in(FileSystem files, FolderListing listing, long nowMs) throws IOException {
        UnannouncedLosses found =
                new UnannouncedLosses(new LossFile(files, listing.folder().resolve(FILE)), nowMs);
        if (listing.has(FILE)) {
            found.losses = found.file.read(nowMs);
        }
        return found;
    }

    /** To be called before the evidence is removed. The file is on the disk when this returns. */
    public void add(Loss.Kind kind, long firstOffset, long endOffset) throws IOException {
        losses = LossFile.with(losses, new Loss(kind, firstOffset, endOffset, nowMs));
        file.write(losses);
    }

    public List<Loss> all() {
        return losses;
    }

    /** Whoever has to know of the losses in {@code folder} knows now. */
    public static void announced(FileSystem files, Path folder) throws IOException {
        new LossFile(files, folder.resolve(FILE)).delete();
    }
}
