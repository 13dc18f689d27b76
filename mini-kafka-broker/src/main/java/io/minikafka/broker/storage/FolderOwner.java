package io.minikafka.broker.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.stream.Stream;

/** A tool may run as root, but the broker that opens its files runs as the owner of their folder. */
public final class FolderOwner {
    private FolderOwner() {}

    /** As root, gives the entries down to this depth to the folder's owner. Follows no link in it, because that user could choose the target. */
    public static void takeOver(Path folder, int depth) throws IOException {
        UserPrincipal owner = Files.getOwner(folder);
        if (!System.getProperty("user.name").equals("root") || owner.getName().equals("root")) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder.toRealPath(), depth)) {
            for (Path path : all.filter(one -> !one.endsWith("lost+found")).toList()) {
                Files.getFileAttributeView(path, FileOwnerAttributeView.class, NOFOLLOW_LINKS)
                        .setOwner(owner);
            }
        }
    }
}
