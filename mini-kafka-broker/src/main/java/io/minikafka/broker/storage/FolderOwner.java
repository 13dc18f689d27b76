package io.minikafka.broker.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;

/** A tool may run as root, but the broker that opens its files runs as the owner of their folder. */
public final class FolderOwner {
    private FolderOwner() {}

    /** Gives what root has in the folder, at any depth, to the folder's owner. Follows no link in it, because that user could choose the target. */
    public static void takeOver(Path folder) throws IOException {
        UserPrincipal owner = Files.getOwner(folder);
        for (Path path : FileSystem.local().list(folder)) {
            var entry = Files.getFileAttributeView(path, FileOwnerAttributeView.class, NOFOLLOW_LINKS);
            if (!path.endsWith("lost+found")) {
                if (entry.getOwner().getName().equals("root")
                        && !entry.getOwner().equals(owner)) {
                    entry.setOwner(owner);
                }
                if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
                    takeOver(path);
                }
            }
        }
    }
}
