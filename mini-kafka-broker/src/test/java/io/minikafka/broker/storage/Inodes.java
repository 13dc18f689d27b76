package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** For tests that write a data folder anew to simulate a failure, which a broker must not take for a copy. */
public final class Inodes {
    private Inodes() {}

    /** Makes a file that was just written look as if it had kept its inode. */
    public static void keep(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.startsWith(Generation.PREFIX) && !name.startsWith(Generation.PREFIX + "copy.")) {
            Files.move(
                    file, file.resolveSibling(Generation.prefixOf(file) + name.substring(name.lastIndexOf('.') + 1)));
        }
    }
}
